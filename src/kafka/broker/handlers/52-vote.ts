import { voteRequest, voteResponse } from '../../protocol/schemas/52-vote.ts';
import type { ControllerServices } from '../controller-services.ts';
import type { RequestContextOf } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * Vote (52), v0-2
 *
 * A candidate asks a voter for its vote in an epoch (KIP-595).
 *
 * - v1 (KIP-853): directory ids of the replicas, and the leader's addresses.
 * - v2 (KIP-996): pre-votes.
 */
export const voteRoute = route({
  request: voteRequest,
  response: voteResponse,
  handle: ({ node, apiVersion }: RequestContextOf<ControllerServices>, request) =>
    node.raft.apis.vote(request, apiVersion),
});
