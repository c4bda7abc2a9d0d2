import type { Message } from '../../../protocol/testing/sample-requests.ts';
import { adminRequests } from './admin-requests.ts';
import type { RequestTable } from './ask-requests.ts';
import type { RequestCase, Sent } from './request-parts.ts';
import { aclRequests, credentialRequests, quotaRequests } from './security-requests.ts';

const metadataTopicId = 'AAAAAAAAAAAAAAAAAAAAAQ';
/** A node that is neither a voter nor a registered broker. */
const stranger = 7;
const incarnationId = 'c3RyYW5nZXItaW5jYXJuQQ';
const wrongCluster = { clusterId: 'another-cluster' };
const listeners = [{ name: 'CONTROLLER', host: 'localhost', port: 9099, securityProtocol: 0 }];
const metadataVersion = { name: 'metadata.version', minSupportedVersion: 1, maxSupportedVersion: 20 };

/** A request of the quorum about one partition of the metadata log, unless `topicName` is another one. */
const quorum =
  (partition: (sent: Sent) => Message, more: Message = {}, topicName = '__cluster_metadata'): RequestCase =>
  (sent) => ({ topics: [{ topicName, partitions: [partition(sent)] }], ...more });

const vote = (more: (sent: Sent) => Message) => (sent: Sent) => ({
  replicaEpoch: sent.leaderEpoch,
  replicaId: stranger,
  lastOffsetEpoch: 1,
  lastOffset: 1,
  ...more(sent),
});
const leader = (more: (sent: Sent) => Message) => (sent: Sent) => ({
  leaderId: 1,
  leaderEpoch: sent.leaderEpoch,
  ...more(sent),
});
const none = () => ({});

const fetch =
  (more: (sent: Sent) => Message, all: Message = {}, topic = '__cluster_metadata'): RequestCase =>
  (sent) => {
    const partition = {
      partition: 0,
      currentLeaderEpoch: sent.leaderEpoch,
      lastFetchedEpoch: 0,
      partitionMaxBytes: 1,
      ...more(sent),
    };
    const topicId = topic === '__cluster_metadata' ? metadataTopicId : sent.topicId(topic);
    return {
      replicaId: stranger,
      replicaState: { replicaId: stranger },
      maxWaitMs: 0,
      minBytes: 0,
      topics: [{ topic, topicId, partitions: [partition] }],
      ...all,
    };
  };

const snapshot =
  (more: Message = {}, all: Message = {}, name = '__cluster_metadata'): RequestCase =>
  (sent) => {
    const snapshotId = { endOffset: 5, epoch: 1 };
    const partition = { partition: 0, currentLeaderEpoch: sent.leaderEpoch, snapshotId, position: 0 };
    return { replicaId: stranger, topics: [{ name, partitions: [{ ...partition, ...more }] }], ...all };
  };

const register = (sent: Sent, more: Message = {}): Message => ({
  brokerId: stranger,
  clusterId: sent.clusterId,
  incarnationId,
  listeners: [{ ...listeners[0], name: 'PLAINTEXT' }],
  features: [metadataVersion],
  rack: null,
  logDirs: [incarnationId],
  ...more,
});

const heartbeat = (sent: Sent, more: Message = {}): Message => ({
  brokerId: stranger,
  brokerEpoch: sent.brokerEpoch,
  currentMetadataOffset: 1,
  wantFence: true,
  ...more,
});

const alterPartition =
  (more: Message = {}, all: (sent: Sent) => Message = none, topicName = 'orders'): RequestCase =>
  (sent) => {
    const isr = { newIsr: [1], newIsrWithEpochs: [{ brokerId: 1, brokerEpoch: -1 }] };
    const partition = { partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, ...isr, ...more };
    const topics = [{ topicName, topicId: sent.topicId(topicName), partitions: [partition] }];
    return { brokerId: stranger, brokerEpoch: sent.brokerEpoch, topics, ...all(sent) };
  };

const assign =
  (topicName: string, all: Message = {}): RequestCase =>
  (sent) => {
    const topics = [{ topicId: sent.topicId(topicName), partitions: [{ partitionIndex: 0 }] }];
    const directories = [{ id: incarnationId, topics }];
    return { brokerId: stranger, brokerEpoch: sent.brokerEpoch, directories, ...all };
  };

/** What administrators can also ask a controller (KIP-919). */
const forAdministrators = [
  ...['ApiVersions', 'DescribeCluster', 'DescribeQuorum', 'DescribeConfigs', 'CreateTopics'],
  ...['CreatePartitions', 'AlterConfigs', 'IncrementalAlterConfigs', 'ElectLeaders'],
  ...['AlterPartitionReassignments', 'ListPartitionReassignments', 'UpdateFeatures', 'DeleteTopics'],
];

/** Valid and faulty requests for every API that a controller advertises. */
export const controllerRequests: RequestTable = {
  Vote: {
    'a stranger in the current epoch': quorum(vote(none)),
    'an older epoch': quorum(vote(() => ({ replicaEpoch: 0 }))),
    'another partition': quorum(vote(() => ({ partitionIndex: 1 }))),
    'another topic': quorum(vote(none), {}, 'orders'),
    'another cluster': quorum(vote(none), wrongCluster),
    'a negative id': quorum(vote(() => ({ replicaId: -1 }))),
    'for another voter': quorum(vote(none), { voterId: 3 }),
    'no topics': () => ({ topics: [] }),
  },
  BeginQuorumEpoch: {
    'of the leader': quorum(leader(none)),
    'of another leader in the same epoch': quorum(leader(() => ({ leaderId: stranger }))),
    'an older epoch': quorum(leader(() => ({ leaderEpoch: 0 }))),
    'another topic': quorum(leader(none), {}, 'orders'),
    'another cluster': quorum(leader(none), wrongCluster),
    'no topics': () => ({ topics: [] }),
  },
  EndQuorumEpoch: {
    'an older epoch': quorum(leader(() => ({ leaderEpoch: 0 }))),
    'of another leader': quorum(leader(() => ({ leaderId: stranger }))),
    'another topic': quorum(leader(none), {}, 'orders'),
    'another cluster': quorum(leader(none), wrongCluster),
    'no topics': () => ({ topics: [] }),
  },
  Fetch: {
    'the first batch': fetch(() => ({ fetchOffset: 0 })),
    'an older leader epoch': fetch(() => ({ currentLeaderEpoch: 0, fetchOffset: 0 })),
    'a newer leader epoch': fetch(() => ({ currentLeaderEpoch: 99, fetchOffset: 0 })),
    'an offset behind the end': fetch(() => ({ fetchOffset: 99_999, lastFetchedEpoch: 1 })),
    'a newer last epoch': fetch(() => ({ fetchOffset: 1, lastFetchedEpoch: 99 })),
    'a negative offset': fetch(() => ({ fetchOffset: -1 })),
    'another partition': fetch(() => ({ partition: 1 })),
    'another topic': fetch(none, {}, 'orders'),
    'another cluster': fetch(none, wrongCluster),
    'a negative wait': fetch(none, { maxWaitMs: -1 }),
    'no topics': () => ({ topics: [] }),
  },
  FetchSnapshot: {
    'unknown snapshot': snapshot(),
    'an older leader epoch': snapshot({ currentLeaderEpoch: 0 }),
    'a newer leader epoch': snapshot({ currentLeaderEpoch: 99 }),
    'another partition': snapshot({ partition: 1 }),
    'another topic': snapshot({}, {}, 'orders'),
    // Without topics, Apache Kafka 3.8.0 ends.
    'another cluster': snapshot({}, wrongCluster),
  },
  BrokerRegistration: {
    'a new broker': (sent) => register(sent),
    'again with the same incarnation': (sent) => register(sent),
    'another incarnation of a broker that runs': (sent) => register(sent, { brokerId: 1 }),
    'another cluster': (sent) => register(sent, wrongCluster),
    'no listeners': (sent) => register(sent, { brokerId: 8, listeners: [] }),
    'no features': (sent) => register(sent, { brokerId: 8, features: [] }),
    'features that are too old': (sent) => register(sent, { brokerId: 8, features: [{ ...metadataVersion, maxSupportedVersion: 3 }] }),
    'a broker of a ZooKeeper cluster': (sent) => register(sent, { brokerId: 8, isMigratingZkBroker: true }),
    'a log directory twice': (sent) => register(sent, { brokerId: 8, logDirs: [incarnationId, incarnationId] }),
  },
  BrokerHeartbeat: {
    'a fenced broker': (sent) => heartbeat(sent),
    'an older epoch': (sent) => heartbeat(sent, { brokerEpoch: 0 }),
    'a newer epoch': (sent) => heartbeat(sent, { brokerEpoch: 99_999 }),
    'unknown broker': (sent) => heartbeat(sent, { brokerId: 9 }),
  },
  AllocateProducerIds: {
    'a broker': ({ brokerEpoch }) => ({ brokerId: stranger, brokerEpoch }),
    'an older epoch': () => ({ brokerId: stranger, brokerEpoch: 0 }),
    'unknown broker': () => ({ brokerId: 9, brokerEpoch: 0 }),
  },
  AlterPartition: {
    'a broker that does not lead': alterPartition(),
    'an older broker epoch': alterPartition({}, () => ({ brokerEpoch: 0 })),
    'unknown broker': alterPartition({}, () => ({ brokerId: 9 })),
    'unknown topic': alterPartition({}, none, 'missing'),
    'unknown partition': alterPartition({ partitionIndex: 9 }),
    'a newer partition epoch': alterPartition({ partitionEpoch: 99 }),
    'a newer leader epoch': alterPartition({ leaderEpoch: 99 }),
    'no topics': alterPartition({}, () => ({ topics: [] })),
  },
  AssignReplicasToDirs: {
    'a partition of another broker': assign('orders'),
    'unknown topic': assign('missing'),
    'an older epoch': assign('orders', { brokerEpoch: 0 }),
    'unknown broker': assign('orders', { brokerId: 9 }),
    'no directories': assign('orders', { directories: [] }),
  },
  ControllerRegistration: {
    'a stranger': () => ({ controllerId: stranger, incarnationId, listeners, features: [metadataVersion] }),
    'no listeners': () => ({ controllerId: stranger, incarnationId, listeners: [], features: [metadataVersion] }),
    'no features': () => ({ controllerId: stranger, incarnationId, listeners, features: [] }),
  },
  UnregisterBroker: {
    'a registered broker': () => ({ brokerId: stranger }),
    'unknown broker': () => ({ brokerId: 9 }),
  },
  Envelope: {
    'without a principal': () => ({ requestData: new Uint8Array(4), requestPrincipal: null, clientHostAddress: new Uint8Array(4) }),
    'a principal that cannot be read': () => ({ requestData: new Uint8Array(4), requestPrincipal: new Uint8Array(1), clientHostAddress: new Uint8Array(4) }),
  },
  ...credentialRequests,
  ...aclRequests,
  ...quotaRequests,
  ...Object.fromEntries(forAdministrators.map((name) => [name, adminRequests[name] ?? {}])),
};
