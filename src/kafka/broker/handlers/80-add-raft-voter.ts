import {
  addRaftVoterRequest,
  addRaftVoterResponse,
} from '../../protocol/schemas/80-add-raft-voter.ts';
import type { NodeRequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

// Adding a voter waits for the commit for up to 30 s, as removing one does. Kafka 3.9 waits for
// `controller.quorum.request.timeout.ms`.

/**
 * AddRaftVoter (80), v0
 *
 * Adds a controller to the voters of the metadata quorum (KIP-853). Brokers forward the request.
 */
export const addRaftVoterRoute = route({
  request: addRaftVoterRequest,
  response: addRaftVoterResponse,
  handle: (context: NodeRequestContext, request) => context.node.quorum.addVoter(request, context),
});
