import {
  allocateProducerIdsRequest,
  allocateProducerIdsResponse,
} from '../../protocol/schemas/67-allocate-producer-ids.ts';
import { route } from '../network/route.ts';

/**
 * AllocateProducerIds (67), v0
 *
 * Allocates a block of producer ids for a broker (KIP-730).
 */
export const allocateProducerIdsRoute = route({
  request: allocateProducerIdsRequest,
  response: allocateProducerIdsResponse,
  handle: ({ node }, request) => node.controller.allocateProducerIds(request),
});
