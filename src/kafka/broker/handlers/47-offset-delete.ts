import {
  offsetDeleteRequest,
  offsetDeleteResponse,
} from '../../protocol/schemas/47-offset-delete.ts';
import { hasPartition } from '../metadata/metadata-lookup.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';
import { distinctPartitions } from './distinct-partitions.ts';

/**
 * OffsetDelete (47), v0
 *
 * Deletes a group's offsets for topics to which the group is not subscribed (KIP-496).
 */
export const offsetDeleteRoute = route({
  request: offsetDeleteRequest,
  response: offsetDeleteResponse,
  handle({ node }: RequestContext, request) {
    const { image } = node.controller;
    const topics = distinctPartitions(request.topics);
    return node.groups.offsets.delete({ ...request, topics }, (topic, partition) =>
      hasPartition(image, topic, partition),
    );
  },
});
