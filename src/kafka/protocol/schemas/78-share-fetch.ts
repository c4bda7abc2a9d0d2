import type { MessageOf, MessageSchema, StructSchema } from '../schema.ts';

const acknowledgementBatch = {
  name: 'AcknowledgementBatch',
  fields: [
    { name: 'firstOffset', type: 'int64' },
    { name: 'lastOffset', type: 'int64' },
    { name: 'acknowledgeTypes', type: ['int8'] },
  ],
} as const satisfies StructSchema;

const fetchPartition = {
  name: 'FetchPartition',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'partitionMaxBytes', type: 'int32', versions: '0' },
    { name: 'acknowledgementBatches', type: [acknowledgementBatch] },
  ],
} as const satisfies StructSchema;

const fetchTopic = {
  name: 'FetchTopic',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: [fetchPartition] },
  ],
} as const satisfies StructSchema;

const forgottenTopic = {
  name: 'ForgottenTopic',
  fields: [
    { name: 'topicId', type: 'uuid' },
    { name: 'partitions', type: ['int32'] },
  ],
} as const satisfies StructSchema;

export const shareFetchRequest = {
  name: 'ShareFetchRequest',
  apiKey: 78,
  versions: [0, 2],
  flexibleSince: 0,
  fields: [
    { name: 'groupId', type: 'string', nullable: '0+', default: null },
    { name: 'memberId', type: 'string', nullable: '0+' },
    { name: 'shareSessionEpoch', type: 'int32' },
    { name: 'maxWaitMs', type: 'int32' },
    { name: 'minBytes', type: 'int32' },
    { name: 'maxBytes', type: 'int32', default: 2147483647 },
    { name: 'maxRecords', type: 'int32', versions: '1+' },
    { name: 'batchSize', type: 'int32', versions: '1+' },
    { name: 'shareAcquireMode', type: 'int8', versions: '2+', ignorable: true },
    { name: 'isRenewAck', type: 'bool', versions: '2+' },
    { name: 'topics', type: [fetchTopic] },
    { name: 'forgottenTopicsData', type: [forgottenTopic] },
  ],
} as const satisfies MessageSchema;
export type ShareFetchRequest = MessageOf<typeof shareFetchRequest>;

const leaderIdAndEpoch = {
  name: 'LeaderIdAndEpoch',
  fields: [
    { name: 'leaderId', type: 'int32' },
    { name: 'leaderEpoch', type: 'int32' },
  ],
} as const satisfies StructSchema;

const acquiredRecords = {
  name: 'AcquiredRecords',
  fields: [
    { name: 'firstOffset', type: 'int64' },
    { name: 'lastOffset', type: 'int64' },
    { name: 'deliveryCount', type: 'int16' },
  ],
} as const satisfies StructSchema;

const partitionData = {
  name: 'PartitionData',
  fields: [
    { name: 'partitionIndex', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'acknowledgeErrorCode', type: 'int16' },
    { name: 'acknowledgeErrorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'currentLeader', type: leaderIdAndEpoch },
    { name: 'records', type: 'records', nullable: '0' },
    { name: 'acquiredRecords', type: [acquiredRecords] },
  ],
} as const satisfies StructSchema;

const shareFetchableTopicResponse = {
  name: 'ShareFetchableTopicResponse',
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

export const shareFetchResponse = {
  name: 'ShareFetchResponse',
  apiKey: 78,
  versions: [0, 2],
  flexibleSince: 0,
  fields: [
    { name: 'throttleTimeMs', type: 'int32' },
    { name: 'errorCode', type: 'int16' },
    { name: 'errorMessage', type: 'string', nullable: '0+', default: null },
    { name: 'acquisitionLockTimeoutMs', type: 'int32', versions: '1+' },
    { name: 'responses', type: [shareFetchableTopicResponse] },
    { name: 'nodeEndpoints', type: [nodeEndpoint] },
  ],
} as const satisfies MessageSchema;
export type ShareFetchResponse = MessageOf<typeof shareFetchResponse>;
