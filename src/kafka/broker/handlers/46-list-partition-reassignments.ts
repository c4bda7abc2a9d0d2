import {
  listPartitionReassignmentsRequest,
  listPartitionReassignmentsResponse,
} from '../../protocol/schemas/46-list-partition-reassignments.ts';
import { route } from '../network/route.ts';

/**
 * ListPartitionReassignments (46), v0
 *
 * Returns the running moves of partitions (KIP-455). `kafka-topics.sh --describe` uses this API.
 */
export const listPartitionReassignmentsRoute = route({
  request: listPartitionReassignmentsRequest,
  response: listPartitionReassignmentsResponse,
  handle: (context, request) =>
    context.node.controller.listPartitionReassignments(request, context),
});
