import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

export const shareGroupDescribeRequest = {
  name: 'ShareGroupDescribeRequest',
  apiKey: 77,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'groupIds', type: ['string'] },
    { name: 'includeAuthorizedOperations', type: 'bool' },
  ],
} as const satisfies MessageSchema;
export type ShareGroupDescribeRequest = MessageOf<typeof shareGroupDescribeRequest>;

const topicPartitions = {
  name: 'TopicPartitions',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'topicName', type: 'string' },
    { name: 'partitions', type: ['int32'] },
  ],
} as const satisfies StructSchema;

const assignment = {
  name: 'Assignment',
  fields: [{ name: 'topicPartitions', type: [topicPartitions] }],
} as const satisfies StructSchema;

const member = {
  name: 'Member',
  fields: [
    { name: 'memberId', type: 'string' },
    { name: 'rackId', type: 'string', nullable: '0+', default: null },
    { name: 'memberEpoch', type: 'int32' },
    { name: 'clientId', type: 'string' },
    { name: 'clientHost', type: 'string' },
    { name: 'subscribedTopicNames', type: ['string'] },
    { name: 'assignment', type: assignment },
  ],
} as const satisfies StructSchema;

const describedGroup = {
  name: 'DescribedGroup',
  fields: [
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'groupId', type: 'string' },
    { name: 'groupState', type: 'string' },
    { name: 'groupEpoch', type: 'int32' },
    { name: 'assignmentEpoch', type: 'int32' },
    { name: 'assignorName', type: 'string' },
    { name: 'members', type: [member] },
    { name: 'authorizedOperations', type: 'int32', default: -2147483648 },
  ],
} as const satisfies StructSchema;

export const shareGroupDescribeResponse = {
  name: 'ShareGroupDescribeResponse',
  apiKey: 77,
  versions: [0, 1],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'groups', type: [describedGroup] },
  ],
} as const satisfies MessageSchema;
export type ShareGroupDescribeResponse = MessageOf<typeof shareGroupDescribeResponse>;
