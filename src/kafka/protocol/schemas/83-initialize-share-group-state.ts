import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const partitionData = {
  name: 'PartitionData',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'stateEpoch', type: 'int32' },
    { name: 'startOffset', type: 'int64' },
  ],
} as const satisfies StructSchema;

const initializeStateData = {
  name: 'InitializeStateData',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionData] },
  ],
} as const satisfies StructSchema;

export const initializeShareGroupStateRequest = {
  name: 'InitializeShareGroupStateRequest',
  apiKey: 83,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [initializeStateData] },
  ],
} as const satisfies MessageSchema;
export type InitializeShareGroupStateRequest = MessageOf<typeof initializeShareGroupStateRequest>;

const partitionResult = {
  name: 'PartitionResult',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

const initializeStateResult = {
  name: 'InitializeStateResult',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionResult] },
  ],
} as const satisfies StructSchema;

export const initializeShareGroupStateResponse = {
  name: 'InitializeShareGroupStateResponse',
  apiKey: 83,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [{ name: 'results', type: [initializeStateResult] }],
} as const satisfies MessageSchema;
export type InitializeShareGroupStateResponse = MessageOf<typeof initializeShareGroupStateResponse>;
