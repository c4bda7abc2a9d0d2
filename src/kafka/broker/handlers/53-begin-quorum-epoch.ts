import {
  beginQuorumEpochRequest,
  beginQuorumEpochResponse,
} from '../../protocol/schemas/53-begin-quorum-epoch.ts';
import type { ControllerServices } from '../controller-services.ts';
import type { RequestContextOf } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * BeginQuorumEpoch (53), v0-1
 *
 * A new leader announces its epoch to the other voters (KIP-595). They fetch everything else themselves.
 *
 * - v1 (KIP-853): directory ids of the replicas, and the leader's addresses.
 */
export const beginQuorumEpochRoute = route({
  request: beginQuorumEpochRequest,
  response: beginQuorumEpochResponse,
  handle: ({ node, apiVersion }: RequestContextOf<ControllerServices>, request) =>
    node.raft.apis.beginQuorumEpoch(request, apiVersion),
});
