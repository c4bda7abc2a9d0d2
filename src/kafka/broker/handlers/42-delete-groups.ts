import {
  deleteGroupsRequest,
  deleteGroupsResponse,
} from '../../protocol/schemas/42-delete-groups.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * DeleteGroups (42), v0-2
 *
 * Deletes empty groups with all their offsets.
 */
export const deleteGroupsRoute = route({
  request: deleteGroupsRequest,
  response: deleteGroupsResponse,
  handle: async ({ node }: RequestContext, { groupsNames }) => ({
    results: await node.groups.queries.delete(groupsNames),
  }),
  fail: ({ groupsNames }, errorCode) => ({
    results: groupsNames.map((groupId) => ({ groupId, errorCode })),
  }),
});
