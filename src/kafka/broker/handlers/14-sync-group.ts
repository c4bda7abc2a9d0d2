import { errorCodeOf } from '../../protocol/error-codes.ts';
import { syncGroupRequest, syncGroupResponse } from '../../protocol/schemas/14-sync-group.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * SyncGroup (14), v0-5
 *
 * The group's leader sends the assignment. Each member gets its part when the assignment is committed to the log.
 *
 * - v3 (KIP-345): group.instance.id. v5: protocol type and name are checked.
 */
export const syncGroupRoute = route({
  request: syncGroupRequest,
  response: syncGroupResponse,
  handle({ node, apiVersion }: RequestContext, request) {
    const isComplete = request.protocolType !== null && request.protocolName !== null;
    if (apiVersion < 5 || isComplete) return node.groups.syncGroup(request);
    return { errorCode: errorCodeOf('INCONSISTENT_GROUP_PROTOCOL') };
  },
});
