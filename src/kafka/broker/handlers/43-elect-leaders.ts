import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  electLeadersRequest,
  electLeadersResponse,
} from '../../protocol/schemas/43-elect-leaders.ts';
import { route } from '../network/route.ts';

/**
 * ElectLeaders (43), v0-2
 *
 * Elects preferred leaders, or leaders that are not in sync, through the active controller (KIP-183, KIP-460).
 */
export const electLeadersRoute = route({
  request: electLeadersRequest,
  response: electLeadersResponse,
  handle(context, request) {
    const { electionType, topicPartitions } = request;
    if (electionType === 0 || electionType === 1) {
      return context.node.controller.electLeaders(request, context);
    }
    const errorCode = errorCodeOf('INVALID_REQUEST');
    const errorMessage = `Unknown election type ${electionType}`;
    return {
      errorCode,
      replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({
          partitionId,
          errorCode,
          errorMessage,
        })),
      })),
    };
  },
});
