import type { MessageOf, MessageSchema, StructSchema } from '../../schema.ts';

export const shareGroupStatePartitionMetadataKey = {
  name: 'ShareGroupStatePartitionMetadataKey',
  versions: [15, 15],
  fields: [{ name: 'groupId', type: 'string' }],
} as const satisfies MessageSchema;
export type ShareGroupStatePartitionMetadataKey = MessageOf<
  typeof shareGroupStatePartitionMetadataKey
>;

const topicPartitionsInfo = {
  name: 'TopicPartitionsInfo',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'topicName', type: 'string' },
    { name: 'partitions', type: ['int32'] },
  ],
} as const satisfies StructSchema;

const topicInfo = {
  name: 'TopicInfo',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'topicName', type: 'string' },
  ],
} as const satisfies StructSchema;

export const shareGroupStatePartitionMetadataValue = {
  name: 'ShareGroupStatePartitionMetadataValue',
  versions: [0, 0],
  flexibleSince: 0,
  fields: [
    { name: 'initializingTopics', type: [topicPartitionsInfo] },
    { name: 'initializedTopics', type: [topicPartitionsInfo] },
    { name: 'deletingTopics', type: [topicInfo] },
  ],
} as const satisfies MessageSchema;
export type ShareGroupStatePartitionMetadataValue = MessageOf<
  typeof shareGroupStatePartitionMetadataValue
>;
