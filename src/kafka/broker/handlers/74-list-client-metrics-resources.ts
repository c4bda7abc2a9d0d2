import { clientMetricsNames } from '../../controller/image/metadata-image.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  listClientMetricsResourcesRequest,
  listClientMetricsResourcesResponse,
} from '../../protocol/schemas/74-list-client-metrics-resources.ts';
import type { NodeRequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * ListClientMetricsResources (74), v0
 *
 * Returns the names of the client metrics subscriptions (KIP-714). They have no effect here.
 */
export const listClientMetricsResourcesRoute = route({
  request: listClientMetricsResourcesRequest,
  response: listClientMetricsResourcesResponse,
  handle: handleList,
});

function handleList({
  node,
}: NodeRequestContext): MessageInput<typeof listClientMetricsResourcesResponse> {
  const names = clientMetricsNames(node.controller.image);
  return { clientMetricsResources: names.map((name) => ({ name })) };
}
