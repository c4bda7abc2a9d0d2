import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const alterShareGroupOffsetsRequestPartition = {
  name: 'AlterShareGroupOffsetsRequestPartition',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
  ],
} as const satisfies StructSchema;

const alterShareGroupOffsetsRequestTopic = {
  name: 'AlterShareGroupOffsetsRequestTopic',
  fields: [
    { name: 'topicName', type: 'string' },
    { name: 'partitions', type: [alterShareGroupOffsetsRequestPartition] },
  ],
} as const satisfies StructSchema;

export const alterShareGroupOffsetsRequest = {
  name: 'AlterShareGroupOffsetsRequest',
  apiKey: 91,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [alterShareGroupOffsetsRequestTopic] },
  ],
} as const satisfies MessageSchema;
export type AlterShareGroupOffsetsRequest = MessageOf<typeof alterShareGroupOffsetsRequest>;

const alterShareGroupOffsetsResponsePartition = {
  name: 'AlterShareGroupOffsetsResponsePartition',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

const alterShareGroupOffsetsResponseTopic = {
  name: 'AlterShareGroupOffsetsResponseTopic',
  fields: [
    { name: 'topicName', type: 'string' },
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [alterShareGroupOffsetsResponsePartition] },
  ],
} as const satisfies StructSchema;

export const alterShareGroupOffsetsResponse = {
  name: 'AlterShareGroupOffsetsResponse',
  apiKey: 91,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'responses', type: [alterShareGroupOffsetsResponseTopic] },
  ],
} as const satisfies MessageSchema;
export type AlterShareGroupOffsetsResponse = MessageOf<typeof alterShareGroupOffsetsResponse>;
