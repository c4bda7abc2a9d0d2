import {
  shareGroupHeartbeatRequest,
  shareGroupHeartbeatResponse,
} from '../../protocol/schemas/76-share-group-heartbeat.ts';
import {
  shareGroupDescribeRequest,
  shareGroupDescribeResponse,
} from '../../protocol/schemas/77-share-group-describe.ts';
import { shareFetchRequest, shareFetchResponse } from '../../protocol/schemas/78-share-fetch.ts';
import {
  shareAcknowledgeRequest,
  shareAcknowledgeResponse,
} from '../../protocol/schemas/79-share-acknowledge.ts';
import {
  describeShareGroupOffsetsRequest,
  describeShareGroupOffsetsResponse,
} from '../../protocol/schemas/90-describe-share-group-offsets.ts';
import {
  alterShareGroupOffsetsRequest,
  alterShareGroupOffsetsResponse,
} from '../../protocol/schemas/91-alter-share-group-offsets.ts';
import {
  deleteShareGroupOffsetsRequest,
  deleteShareGroupOffsetsResponse,
} from '../../protocol/schemas/92-delete-share-group-offsets.ts';
import { call } from '../connection/api-calls.ts';

export const shareGroupHeartbeatCall = call(
  'ShareGroupHeartbeat',
  shareGroupHeartbeatRequest,
  shareGroupHeartbeatResponse,
  [1, 1],
);
export const shareGroupDescribeCall = call(
  'ShareGroupDescribe',
  shareGroupDescribeRequest,
  shareGroupDescribeResponse,
  [1, 1],
);
export const shareFetchCall = call('ShareFetch', shareFetchRequest, shareFetchResponse, [1, 2]);
export const shareAcknowledgeCall = call(
  'ShareAcknowledge',
  shareAcknowledgeRequest,
  shareAcknowledgeResponse,
  [1, 2],
);
export const describeShareGroupOffsetsCall = call(
  'DescribeShareGroupOffsets',
  describeShareGroupOffsetsRequest,
  describeShareGroupOffsetsResponse,
  [0, 1],
);
export const alterShareGroupOffsetsCall = call(
  'AlterShareGroupOffsets',
  alterShareGroupOffsetsRequest,
  alterShareGroupOffsetsResponse,
  [0, 0],
);
export const deleteShareGroupOffsetsCall = call(
  'DeleteShareGroupOffsets',
  deleteShareGroupOffsetsRequest,
  deleteShareGroupOffsetsResponse,
  [0, 0],
);
