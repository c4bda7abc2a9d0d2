import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const deleteShareGroupOffsetsRequestTopic = {
  name: 'DeleteShareGroupOffsetsRequestTopic',
  fields: [{ name: 'topicName', type: 'string' }],
} as const satisfies StructSchema;

export const deleteShareGroupOffsetsRequest = {
  name: 'DeleteShareGroupOffsetsRequest',
  apiKey: 92,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'topics', type: [deleteShareGroupOffsetsRequestTopic] },
  ],
} as const satisfies MessageSchema;
export type DeleteShareGroupOffsetsRequest = MessageOf<typeof deleteShareGroupOffsetsRequest>;

const deleteShareGroupOffsetsResponseTopic = {
  name: 'DeleteShareGroupOffsetsResponseTopic',
  fields: [
    { name: 'topicName', type: 'string' },
    { name: 'topicId', type: 'uuid' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

export const deleteShareGroupOffsetsResponse = {
  name: 'DeleteShareGroupOffsetsResponse',
  apiKey: 92,
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'responses', type: [deleteShareGroupOffsetsResponseTopic] },
  ],
} as const satisfies MessageSchema;
export type DeleteShareGroupOffsetsResponse = MessageOf<typeof deleteShareGroupOffsetsResponse>;
