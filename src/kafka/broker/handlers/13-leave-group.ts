import { leaveGroupRequest, leaveGroupResponse } from '../../protocol/schemas/13-leave-group.ts';
import { callerOf } from '../network/caller.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * LeaveGroup (13), v0-5
 *
 * Removes members from a group without waiting for their session timeouts.
 *
 * - v3 (KIP-345): several members, by member id or by group.instance.id. v5 (KIP-800): reason.
 */
export const leaveGroupRoute = route({
  request: leaveGroupRequest,
  response: leaveGroupResponse,
  handle: (context: RequestContext, request) =>
    context.node.groups.leaveGroup(request, callerOf(context)),
});
