import type { RequestOrigin } from '../../controller/controller.ts';
import { controllerCalls as calls } from './channel/controller-calls.ts';
import type { ControllerChannel } from './channel/controller-channel.ts';
import { envelopedRequest } from './forwarding-controller.ts';
import type { QuorumRequests } from './quorum-requests.ts';

export interface QuorumForwardingOptions {
  /** The origin of requests that this node sends for itself. */
  readonly self: RequestOrigin;
  /** This node's own replica. Rejects with ControllerError NOT_CONTROLLER if it is not the leader. */
  readonly local: QuorumRequests;
  readonly channel: ControllerChannel;
  readonly requestTimeoutMs: number;
}

/** Forwards requests to the leader of the metadata quorum, on this node or another one (KIP-590). */
export function forwardingQuorumRequests(options: QuorumForwardingOptions): QuorumRequests {
  const { self, local, channel, requestTimeoutMs } = options;
  return {
    get hasLoggedVoters() {
      return local.hasLoggedVoters;
    },
    describe(request, origin = self) {
      const here = () => local.describe(request);
      const passed = envelopedRequest(calls.describeQuorum, request, { here, origin });
      return channel.ask(passed, requestTimeoutMs);
    },
    addVoter(request, origin = self) {
      const here = () => local.addVoter(request);
      const passed = envelopedRequest(calls.addRaftVoter, request, { here, origin });
      return channel.ask(passed, requestTimeoutMs);
    },
    removeVoter(request, origin = self) {
      const here = () => local.removeVoter(request);
      const passed = envelopedRequest(calls.removeRaftVoter, request, { here, origin });
      return channel.ask(passed, requestTimeoutMs);
    },
  };
}
