import { listGroupsRequest, listGroupsResponse } from '../../protocol/schemas/16-list-groups.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * ListGroups (16), v0-5
 *
 * Returns the groups that this broker coordinates.
 *
 * - v4 (KIP-518): states, and a filter for them. v5 (KIP-848): types, and a filter for them.
 */
export const listGroupsRoute = route({
  request: listGroupsRequest,
  response: listGroupsResponse,
  handle: ({ node }: RequestContext, request) => node.groups.queries.list(request),
});
