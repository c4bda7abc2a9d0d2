import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const partitionData = {
  name: 'PartitionData',
  fields: [{ name: 'partition', type: 'int32' }],
} as const satisfies StructSchema;

const deleteStateData = {
  name: 'DeleteStateData',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionData] },
  ],
} as const satisfies StructSchema;

export const deleteShareGroupStateRequest = {
  name: 'DeleteShareGroupStateRequest',
  apiKey: 86,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [deleteStateData] },
  ],
} as const satisfies MessageSchema;
export type DeleteShareGroupStateRequest = MessageOf<typeof deleteShareGroupStateRequest>;

const partitionResult = {
  name: 'PartitionResult',
  fields: [
    { name: 'partition', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

const deleteStateResult = {
  name: 'DeleteStateResult',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionResult] },
  ],
} as const satisfies StructSchema;

export const deleteShareGroupStateResponse = {
  name: 'DeleteShareGroupStateResponse',
  apiKey: 86,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [{ name: 'results', type: [deleteStateResult] }],
} as const satisfies MessageSchema;
export type DeleteShareGroupStateResponse = MessageOf<typeof deleteShareGroupStateResponse>;
