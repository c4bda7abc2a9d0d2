import { shareGroupHeartbeatRoute } from '../handlers/76-share-group-heartbeat.ts';
import { shareGroupDescribeRoute } from '../handlers/77-share-group-describe.ts';
import { shareFetchRoute } from '../handlers/78-share-fetch.ts';
import { shareAcknowledgeRoute } from '../handlers/79-share-acknowledge.ts';
import { shareGroupStateRoutes } from '../handlers/83-share-group-state.ts';
import { describeShareGroupOffsetsRoute } from '../handlers/90-describe-share-group-offsets.ts';
import { alterShareGroupOffsetsRoute } from '../handlers/91-alter-share-group-offsets.ts';
import { deleteShareGroupOffsetsRoute } from '../handlers/92-delete-share-group-offsets.ts';
import type { Route } from '../network/route.ts';
import type { ShareServices } from './share-services.ts';

/** The APIs of a broker with `share.version` 1. */
export const shareRoutes: readonly Route<ShareServices>[] = [
  shareGroupHeartbeatRoute,
  shareGroupDescribeRoute,
  shareFetchRoute,
  shareAcknowledgeRoute,
  describeShareGroupOffsetsRoute,
  alterShareGroupOffsetsRoute,
  deleteShareGroupOffsetsRoute,
  ...shareGroupStateRoutes,
];
