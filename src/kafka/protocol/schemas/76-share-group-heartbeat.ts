import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

export const shareGroupHeartbeatRequest = {
  name: 'ShareGroupHeartbeatRequest',
  apiKey: 76,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'memberId', type: 'string' },
    { name: 'memberEpoch', type: 'int32' },
    { name: 'rackId', type: 'string', nullable: '0+', default: null },
    { name: 'subscribedTopicNames', type: ['string'], nullable: '0+', default: null },
  ],
} as const satisfies MessageSchema;
export type ShareGroupHeartbeatRequest = MessageOf<typeof shareGroupHeartbeatRequest>;

const topicPartitions = {
  name: 'TopicPartitions',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: ['int32'] },
  ],
} as const satisfies StructSchema;

const assignment = {
  name: 'Assignment',
  fields: [{ name: 'topicPartitions', type: [topicPartitions] }],
} as const satisfies StructSchema;

export const shareGroupHeartbeatResponse = {
  name: 'ShareGroupHeartbeatResponse',
  apiKey: 76,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'memberId', type: 'string', nullable: '0+', default: null },
    { name: 'memberEpoch', type: 'int32' },
    { name: 'heartbeatIntervalMs', type: 'int32' },
    { name: 'assignment', type: assignment, nullable: '0+', default: null },
  ],
} as const satisfies MessageSchema;
export type ShareGroupHeartbeatResponse = MessageOf<typeof shareGroupHeartbeatResponse>;
