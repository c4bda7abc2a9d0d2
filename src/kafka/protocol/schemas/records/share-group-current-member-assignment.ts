import type { MessageOf, MessageSchema, StructSchema } from '../../schema.ts';

export const shareGroupCurrentMemberAssignmentKey = {
  name: 'ShareGroupCurrentMemberAssignmentKey',
  versions: [14, 14],
  fields: [
    { name: 'groupId', type: 'string' },
    { name: 'memberId', type: 'string' },
  ],
} as const satisfies MessageSchema;
export type ShareGroupCurrentMemberAssignmentKey = MessageOf<
  typeof shareGroupCurrentMemberAssignmentKey
>;

const topicPartitions = {
  name: 'TopicPartitions',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: ['int32'] },
  ],
} as const satisfies StructSchema;

export const shareGroupCurrentMemberAssignmentValue = {
  name: 'ShareGroupCurrentMemberAssignmentValue',
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'memberEpoch', type: 'int32' },
    { name: 'previousMemberEpoch', type: 'int32' },
    { name: 'state', type: 'int8' },
    { name: 'assignedPartitions', type: [topicPartitions] },
  ],
} as const satisfies MessageSchema;
export type ShareGroupCurrentMemberAssignmentValue = MessageOf<
  typeof shareGroupCurrentMemberAssignmentValue
>;
