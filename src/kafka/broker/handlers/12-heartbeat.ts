import { heartbeatRequest, heartbeatResponse } from '../../protocol/schemas/12-heartbeat.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * Heartbeat (12), v0-4
 *
 * Keeps a member in its group and tells it of a rebalance.
 *
 * - v3 (KIP-345): group.instance.id.
 */
export const heartbeatRoute = route({
  request: heartbeatRequest,
  response: heartbeatResponse,
  handle: ({ node }: RequestContext, request) => node.groups.heartbeat(request),
});
