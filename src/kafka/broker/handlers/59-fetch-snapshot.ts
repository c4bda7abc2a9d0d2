import {
  fetchSnapshotRequest,
  fetchSnapshotResponse,
} from '../../protocol/schemas/59-fetch-snapshot.ts';
import type { ControllerServices } from '../controller-services.ts';
import type { RequestContextOf } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * FetchSnapshot (59), v0-1
 *
 * A replica that is behind the start of the leader's log fetches the leader's snapshot in parts (KIP-630).
 *
 * - v1 (KIP-853): directory ids of the replicas, and the leader's addresses.
 */
export const fetchSnapshotRoute = route({
  request: fetchSnapshotRequest,
  response: fetchSnapshotResponse,
  handle: ({ node, apiVersion }: RequestContextOf<ControllerServices>, request) =>
    node.raft.apis.fetchSnapshot(request, apiVersion),
});
