/** A difference from Kafka 3.8.0 that is deliberate. All of its patterns must match. */
export interface Deliberate {
  readonly description: string;
  readonly title?: RegExp;
  readonly request?: RegExp;
  readonly ours?: RegExp;
  readonly theirs?: RegExp;
  /** True if the nodes have different states afterwards. This ends the scene's comparison. */
  readonly changesState?: true;
}

const refusal = /errorCode: (?!UNKNOWN_SERVER_ERROR)/;
const exception = /UNKNOWN_SERVER_ERROR/;
const namedError = 'Where Kafka fails with an exception, we return a specific error';

/**
 * These requests are not listed, because Kafka may never respond to them and we do: Produce with null records,
 * OffsetFetch without groups, JoinGroup with a protocol twice, AlterConfigs with a resource twice, and WriteTxnMarkers
 * with no partition or with one twice.
 */
export const deliberateDifferences: readonly Deliberate[] = [
  {
    description: 'Fetch v0 to v3 get UNSUPPORTED_VERSION instead of converted records',
    title: /^broker Fetch v[0-3],/,
    ours: /UNSUPPORTED_VERSION/,
  },
  {
    description: 'DescribeGroups v6, which Kafka 3.8.0 lacks, returns GROUP_ID_NOT_FOUND',
    title: / DescribeGroups v6,/,
    ours: /GROUP_ID_NOT_FOUND/,
    theirs: /"Dead"/,
  },
  {
    description: namedError,
    title:
      / FetchSnapshot |securityProtocol: |saltedPassword: empty|ConsumerGroupDescribe .*: empty|DescribeTopicPartitions .*name: empty|Metadata v12, topics.(topicId: zero|name: null)/,
    ours: refusal,
    theirs: exception,
  },
  {
    description: namedError,
    title: / Fetch .*topicId: zero/,
    ours: refusal,
    theirs: exception,
    // No probe sees the fetch session that only our broker has opened.
    changesState: true,
  },
  {
    description: namedError,
    title: /IncrementalAlterConfigs .*configs.name: long|TxnOffsetCommit v[0-2], producerEpoch: /,
    ours: refusal,
    theirs: exception,
  },
  {
    description:
      'Kafka loses an upsertion if the request also deletes the last other user of that mechanism',
    title: / AlterUserScramCredentials /,
    request: /"deletions":\[\{.*"upsertions":\[\{/,
    ours: /^afterwards /,
    changesState: true,
  },
  {
    description: 'We respond to AddPartitionsToTxn without transactions',
    title: /AddPartitionsToTxn .*transactions: none/,
    theirs: /^no response$/,
  },
  {
    description: 'A refused registration does not affect the heartbeats of the registered broker',
    title: / BrokerHeartbeat /,
    ours: /^\{(shouldShutDown: true)?\}$/,
    theirs: exception,
  },
  {
    description: 'With ConsumerGroupHeartbeat v1, a member may join without topics',
    title: / ConsumerGroupHeartbeat v1, subscribedTopicNames: none/,
    theirs: /INVALID_REQUEST/,
    changesState: true,
  },
  {
    description: 'An unknown operation in IncrementalAlterConfigs fails only its resource',
    title: /configOperation: /,
    ours: refusal,
    theirs: exception,
    changesState: true,
  },
  {
    description: 'A batch with an unknown format or compression fails only its partition',
    title: / Produce .*: (magic 3|unknown compression)/,
    ours: /CORRUPT_MESSAGE|UNKNOWN_SERVER_ERROR/,
    theirs: /CORRUPT_MESSAGE|UNKNOWN_SERVER_ERROR/,
    changesState: true,
  },
  {
    description: 'ListOffsets considers only the records that are not deleted',
    title: / ListOffsets v[7-9],/,
    request: /"timestamp":-3/,
    ours: /\{(partitionIndex: 1)?\}/,
  },
  {
    description: 'CreateAcls refuses a principal without a colon',
    title: /creations.principal: empty/,
    ours: /INVALID_REQUEST/,
    changesState: true,
  },
  {
    description: 'A controller checks changes of configs as strictly as a broker',
    title: /^controller (Incremental)?AlterConfigs .*(configs: twice|configs.value: )/,
    ours: /INVALID_REQUEST/,
    changesState: true,
  },
  {
    description: 'A member can always join again with epoch 0 under its own id',
    title: / ConsumerGroupHeartbeat /,
    request: /"memberEpoch":0/,
    ours: /^\{memberId: /,
    theirs:
      /^\{(errorCode: (FENCED_MEMBER_EPOCH|UNRELEASED_INSTANCE_ID|UNKNOWN_MEMBER_ID|UNKNOWN_SERVER_ERROR)|memberId: .* heartbeatIntervalMs: \d+)\}$/,
    changesState: true,
  },
  {
    description:
      'A vote request from a node that is not a voter gets INCONSISTENT_VOTER_SET, as in Kafka 3.7',
    title: / Vote /,
    ours: /INCONSISTENT_VOTER_SET/,
  },
  {
    description: 'A request of the quorum that contradicts itself gets INVALID_REQUEST',
    title: / (Vote|BeginQuorumEpoch|EndQuorumEpoch) .*partitions\.\w+(Id|Epoch|Offset): /,
    ours: /INVALID_REQUEST/,
  },
  {
    description: 'A controller serves Fetch from v12 on',
    title: /^controller Fetch v(\d|1[0-2]),/,
    theirs: /^\{(errorCode: INVALID_REQUEST)?\}$/,
  },
  {
    description: "From v16 on, the response has the leader's endpoint",
    title: /^controller Fetch v1[67],/,
    ours: /nodeEndpoints/,
    theirs: /^(?!.*nodeEndpoints)/,
  },
];
