import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const stateBatch = {
  name: 'StateBatch',
  fields: [
    { name: 'firstOffset', type: 'int64' },
    { name: 'lastOffset', type: 'int64' },
    { name: 'deliveryState', type: 'int8' },
    { name: 'deliveryCount', type: 'int16' },
  ],
} as const satisfies StructSchema;

const partitionData = {
  name: 'PartitionData',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'stateEpoch', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
    { name: 'deliveryCompleteCount', type: 'int32', versions: '1+', default: -1, ignorable: true },
    { name: 'stateBatches', type: [stateBatch] },
  ],
} as const satisfies StructSchema;

const writeStateData = {
  name: 'WriteStateData',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionData] },
  ],
} as const satisfies StructSchema;

export const writeShareGroupStateRequest = {
  name: 'WriteShareGroupStateRequest',
  apiKey: 85,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [writeStateData] },
  ],
} as const satisfies MessageSchema;
export type WriteShareGroupStateRequest = MessageOf<typeof writeShareGroupStateRequest>;

const partitionResult = {
  name: 'PartitionResult',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

const writeStateResult = {
  name: 'WriteStateResult',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionResult] },
  ],
} as const satisfies StructSchema;

export const writeShareGroupStateResponse = {
  name: 'WriteShareGroupStateResponse',
  apiKey: 85,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [{ name: 'results', type: [writeStateResult] }],
} as const satisfies MessageSchema;
export type WriteShareGroupStateResponse = MessageOf<typeof writeShareGroupStateResponse>;
