import {
  removeRaftVoterRequest,
  removeRaftVoterResponse,
} from '../../protocol/schemas/81-remove-raft-voter.ts';
import type { NodeRequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * RemoveRaftVoter (81), v0
 *
 * Removes a controller from the voters of the metadata quorum (KIP-853). Brokers forward the request.
 */
export const removeRaftVoterRoute = route({
  request: removeRaftVoterRequest,
  response: removeRaftVoterResponse,
  handle: (context: NodeRequestContext, request) =>
    context.node.quorum.removeVoter(request, context),
});
