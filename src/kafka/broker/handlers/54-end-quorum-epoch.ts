import {
  endQuorumEpochRequest,
  endQuorumEpochResponse,
} from '../../protocol/schemas/54-end-quorum-epoch.ts';
import type { ControllerServices } from '../controller-services.ts';
import type { RequestContextOf } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * EndQuorumEpoch (54), v0-1
 *
 * A resigning leader tells the other voters, so that they can elect a new one without waiting for a timeout (KIP-595).
 *
 * - v1 (KIP-853): directory ids of the replicas, and the leader's addresses.
 */
export const endQuorumEpochRoute = route({
  request: endQuorumEpochRequest,
  response: endQuorumEpochResponse,
  handle: ({ node, apiVersion }: RequestContextOf<ControllerServices>, request) =>
    node.raft.apis.endQuorumEpoch(request, apiVersion),
});
