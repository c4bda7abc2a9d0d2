import {
  alterPartitionRequest,
  alterPartitionResponse,
} from '../../protocol/schemas/56-alter-partition.ts';
import { route } from '../network/route.ts';

/**
 * AlterPartition (56), v0-3
 *
 * A partition's leader asks the controller to change the ISR (KIP-497).
 */
export const alterPartitionRoute = route({
  request: alterPartitionRequest,
  response: alterPartitionResponse,
  handle: ({ node }, request) => node.controller.alterPartition(request),
});
