import {
  alterPartitionReassignmentsRequest,
  alterPartitionReassignmentsResponse,
} from '../../protocol/schemas/45-alter-partition-reassignments.ts';
import { route } from '../network/route.ts';

/**
 * AlterPartitionReassignments (45), v0
 *
 * Starts or cancels moves of partitions to other brokers, through the active controller (KIP-455).
 */
export const alterPartitionReassignmentsRoute = route({
  request: alterPartitionReassignmentsRequest,
  response: alterPartitionReassignmentsResponse,
  handle: (context, request) =>
    context.node.controller.alterPartitionReassignments(request, context),
});
