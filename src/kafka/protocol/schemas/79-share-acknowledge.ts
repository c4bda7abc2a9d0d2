import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const acknowledgementBatch = {
  name: 'AcknowledgementBatch',
  fields: [
    { name: 'firstOffset', type: 'int64' },
    { name: 'lastOffset', type: 'int64' },
    { name: 'acknowledgeTypes', type: ['int8'] },
  ],
} as const satisfies StructSchema;

const acknowledgePartition = {
  name: 'AcknowledgePartition',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'acknowledgementBatches', type: [acknowledgementBatch] },
  ],
} as const satisfies StructSchema;

const acknowledgeTopic = {
  name: 'AcknowledgeTopic',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [acknowledgePartition] },
  ],
} as const satisfies StructSchema;

export const shareAcknowledgeRequest = {
  name: 'ShareAcknowledgeRequest',
  apiKey: 79,
  versions: [0, 2],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string', nullable: '0+', default: null },
    { name: 'memberId', type: 'string', nullable: '0+' },
    { name: 'shareSessionEpoch', type: 'int32' },
    { name: 'isRenewAck', type: 'bool', versions: '2+' },
    { name: 'topics', type: [acknowledgeTopic] },
  ],
} as const satisfies MessageSchema;
export type ShareAcknowledgeRequest = MessageOf<typeof shareAcknowledgeRequest>;

const leaderIdAndEpoch = {
  name: 'LeaderIdAndEpoch',
  fields: [
    { name: 'leaderId', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
  ],
} as const satisfies StructSchema;

const partitionData = {
  name: 'PartitionData',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'currentLeader', type: leaderIdAndEpoch },
  ],
} as const satisfies StructSchema;

const shareAcknowledgeTopicResponse = {
  name: 'ShareAcknowledgeTopicResponse',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [partitionData] },
  ],
} as const satisfies StructSchema;

const nodeEndpoint = {
  name: 'NodeEndpoint',
  fields: [
    { name: 'nodeId', type: 'int32' },
    { name: 'host', type: 'string' },
    { name: 'port', type: 'int32' },
    { name: 'rack', type: 'string', nullable: '0+', default: null },
  ],
} as const satisfies StructSchema;

export const shareAcknowledgeResponse = {
  name: 'ShareAcknowledgeResponse',
  apiKey: 79,
  versions: [0, 2],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'acquisitionLockTimeoutMs', type: 'int32', versions: '2+', ignorable: true },
    { name: 'responses', type: [shareAcknowledgeTopicResponse] },
    { name: 'nodeEndpoints', type: [nodeEndpoint] },
  ],
} as const satisfies MessageSchema;
export type ShareAcknowledgeResponse = MessageOf<typeof shareAcknowledgeResponse>;
