import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const partitionData = {
  name: 'PartitionData',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
  ],
} as const satisfies StructSchema;

const readStateData = {
  name: 'ReadStateData',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionData] },
  ],
} as const satisfies StructSchema;

export const readShareGroupStateRequest = {
  name: 'ReadShareGroupStateRequest',
  apiKey: 84,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [readStateData] },
  ],
} as const satisfies MessageSchema;
export type ReadShareGroupStateRequest = MessageOf<typeof readShareGroupStateRequest>;

const stateBatch = {
  name: 'StateBatch',
  fields: [
    { name: 'firstOffset', type: 'int64' },
    { name: 'lastOffset', type: 'int64' },
    { name: 'deliveryState', type: 'int8' },
    { name: 'deliveryCount', type: 'int16' },
  ],
} as const satisfies StructSchema;

const partitionResult = {
  name: 'PartitionResult',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'stateEpoch', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
    { name: 'stateBatches', type: [stateBatch] },
  ],
} as const satisfies StructSchema;

const readStateResult = {
  name: 'ReadStateResult',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionResult] },
  ],
} as const satisfies StructSchema;

export const readShareGroupStateResponse = {
  name: 'ReadShareGroupStateResponse',
  apiKey: 84,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [{ name: 'results', type: [readStateResult] }],
} as const satisfies MessageSchema;
export type ReadShareGroupStateResponse = MessageOf<typeof readShareGroupStateResponse>;
