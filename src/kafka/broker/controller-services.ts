import type { RaftNode } from './metadata/raft-node.ts';
import type { ClientInfo } from './network/request-context.ts';
import type { Reply } from './network/request-router.ts';
import type { Awaitable } from './network/route.ts';
import type { NodeServices } from './node-services.ts';

/** The services for the handlers of a controller's listener. */
export interface ControllerServices extends NodeServices {
  /** This node's replica of the metadata log. */
  readonly raft: RaftNode;
  /**
   * Handles a request that a broker has forwarded (KIP-590), as if `client` had sent it directly. Rejects with
   * DecodeError, and with ControllerError if another controller is active.
   */
  forwarded(frame: Uint8Array, client: ClientInfo): Awaitable<Reply>;
}
