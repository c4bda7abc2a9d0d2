import {
  updateRaftVoterRequest,
  updateRaftVoterResponse,
} from '../../protocol/schemas/82-update-raft-voter.ts';
import type { ControllerServices } from '../controller-services.ts';
import type { RequestContextOf } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * UpdateRaftVoter (82), v0
 *
 * A voter tells the leader its addresses and the levels of `kraft.version` that it supports (KIP-853).
 */
export const updateRaftVoterRoute = route({
  request: updateRaftVoterRequest,
  response: updateRaftVoterResponse,
  handle: ({ node }: RequestContextOf<ControllerServices>, request) =>
    node.raft.apis.updateVoter(request),
});
