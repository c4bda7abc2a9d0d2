import { errorFieldsOf } from '../../coordinator/share/share-state.ts';
import {
  shareGroupHeartbeatRequest,
  shareGroupHeartbeatResponse,
} from '../../protocol/schemas/76-share-group-heartbeat.ts';
import { callerOf } from '../network/caller.ts';
import { route } from '../network/route.ts';
import type { ShareContext } from '../share/share-services.ts';

/**
 * ShareGroupHeartbeat (76), v1
 *
 * Joins a share group (KIP-932), keeps a member in it, and returns the member's partitions when they change.
 * Epoch 0 joins, and epoch -1 leaves.
 */
export const shareGroupHeartbeatRoute = route({
  request: shareGroupHeartbeatRequest,
  response: shareGroupHeartbeatResponse,
  handle: (context: ShareContext, request) =>
    context.node.share.members.heartbeat(request, callerOf(context)).catch(errorFieldsOf),
});
