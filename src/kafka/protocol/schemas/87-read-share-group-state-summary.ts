import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const partitionData = {
  name: 'PartitionData',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
  ],
} as const satisfies StructSchema;

const readStateSummaryData = {
  name: 'ReadStateSummaryData',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionData] },
  ],
} as const satisfies StructSchema;

export const readShareGroupStateSummaryRequest = {
  name: 'ReadShareGroupStateSummaryRequest',
  apiKey: 87,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [readStateSummaryData] },
  ],
} as const satisfies MessageSchema;
export type ReadShareGroupStateSummaryRequest = MessageOf<typeof readShareGroupStateSummaryRequest>;

const partitionResult = {
  name: 'PartitionResult',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'stateEpoch', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
    { name: 'deliveryCompleteCount', type: 'int32', versions: '1+', default: -1, ignorable: true },
  ],
} as const satisfies StructSchema;

const readStateSummaryResult = {
  name: 'ReadStateSummaryResult',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionResult] },
  ],
} as const satisfies StructSchema;

export const readShareGroupStateSummaryResponse = {
  name: 'ReadShareGroupStateSummaryResponse',
  apiKey: 87,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [{ name: 'results', type: [readStateSummaryResult] }],
} as const satisfies MessageSchema;
export type ReadShareGroupStateSummaryResponse = MessageOf<
  typeof readShareGroupStateSummaryResponse
>;
