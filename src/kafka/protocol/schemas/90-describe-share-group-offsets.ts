import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const describeShareGroupOffsetsRequestTopic = {
  name: 'DescribeShareGroupOffsetsRequestTopic',
  fields: [
    { name: 'topicName', type: 'string' },
    { name: 'partitions', type: ['int32'] },
  ],
} as const satisfies StructSchema;

const describeShareGroupOffsetsRequestGroup = {
  name: 'DescribeShareGroupOffsetsRequestGroup',
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [describeShareGroupOffsetsRequestTopic], nullable: '0+' },
  ],
} as const satisfies StructSchema;

export const describeShareGroupOffsetsRequest = {
  name: 'DescribeShareGroupOffsetsRequest',
  apiKey: 90,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [{ name: 'groups', type: [describeShareGroupOffsetsRequestGroup] }],
} as const satisfies MessageSchema;
export type DescribeShareGroupOffsetsRequest = MessageOf<typeof describeShareGroupOffsetsRequest>;

const describeShareGroupOffsetsResponsePartition = {
  name: 'DescribeShareGroupOffsetsResponsePartition',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
    { name: 'leaderEpoch', type: 'int32' },
    { name: 'lag', type: 'int64', versions: '1+', default: -1, ignorable: true },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

const describeShareGroupOffsetsResponseTopic = {
  name: 'DescribeShareGroupOffsetsResponseTopic',
  fields: [
    { name: 'topicName', type: 'string' },
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [describeShareGroupOffsetsResponsePartition] },
  ],
} as const satisfies StructSchema;

const describeShareGroupOffsetsResponseGroup = {
  name: 'DescribeShareGroupOffsetsResponseGroup',
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [describeShareGroupOffsetsResponseTopic] },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

export const describeShareGroupOffsetsResponse = {
  name: 'DescribeShareGroupOffsetsResponse',
  apiKey: 90,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'groups', type: [describeShareGroupOffsetsResponseGroup] },
  ],
} as const satisfies MessageSchema;
export type DescribeShareGroupOffsetsResponse = MessageOf<typeof describeShareGroupOffsetsResponse>;
