import type { Message } from '../../../../protocol/testing/sample-requests.ts';
import { structsAt } from './asked-node.ts';
import type { Scene, Subject } from './scene.ts';

/** A node that is neither a voter nor a running broker. */
const stranger = 7;
const incarnationId = 'c3RyYW5nZXItaW5jYXJuQQ';
const metadataTopic = '__cluster_metadata';
const features = [{ name: 'metadata.version', minSupportedVersion: 1, maxSupportedVersion: 20 }];
const describeQuorum = { topics: [{ topicName: metadataTopic, partitions: [{ partitionIndex: 0 }] }] };

/** The stranger's address is that of the node itself, so that the node contacts no other process. */
const listeners = (scene: Scene, name: string): Message[] => [{ name, host: 'localhost', port: scene.node.access.controllerPort, securityProtocol: 0 }];

const registration = (scene: Scene): Message => ({ brokerId: stranger, clusterId: scene.clusterId, incarnationId, listeners: listeners(scene, 'PLAINTEXT'), features, rack: null, logDirs: [incarnationId] });
const broker = ({ brokerEpoch }: Scene): Message => ({ brokerId: stranger, brokerEpoch });

export const cluster: Subject = {
  name: 'cluster',
  ownFields: ['brokerEpoch', 'producerIdStart', 'highWatermark', 'logEndOffset'],
  async prepare(scene) {
    await scene.createTopics();
    await scene.ask('Metadata', { topics: [] });
    const request = registration(scene);
    scene.learn('BrokerRegistration', request, await scene.node.send({ api: 'BrokerRegistration', version: 3, listener: 'controller' }, request));
  },
  settle: (scene) => scene.node.catchUp(),
  probes: () => [['Metadata', { topics: null }]],
  async cleanUp(scene) {
    for (const brokerId of [-9, -1, 0, 99, stranger - 1, stranger, stranger + 1]) await scene.ask('UnregisterBroker', { brokerId });
  },
  templates: {
    ApiVersions: () => ({ clientSoftwareName: 'generator', clientSoftwareVersion: '1.0' }),
    SaslHandshake: () => ({ mechanism: 'PLAIN' }),
    SaslAuthenticate: () => ({ authBytes: Uint8Array.of(0, 97, 0, 97) }),
    DescribeCluster: (_, dice) => ({ includeClusterAuthorizedOperations: dice.oneIn(2), endpointType: dice.pick(1, 2) }),
    DescribeQuorum: () => describeQuorum,
    ListClientMetricsResources: () => ({}),
    UpdateFeatures: (_, dice) => ({ timeoutMs: 30_000, validateOnly: dice.oneIn(2), featureUpdates: [{ feature: 'metadata.version', maxVersionLevel: 20, upgradeType: 1 }] }),
    UnregisterBroker: () => ({ brokerId: stranger }),
    BrokerRegistration: registration,
    BrokerHeartbeat: (scene) => ({ ...broker(scene), currentMetadataOffset: 1, wantFence: true }),
    AllocateProducerIds: broker,
    AlterPartition: (scene) => ({
      ...broker(scene),
      topics: [{ topicName: scene.topic, topicId: scene.topicId(scene.topic), partitions: [{ partitionIndex: 0, newIsr: [1], newIsrWithEpochs: [{ brokerId: 1, brokerEpoch: -1 }] }] }],
    }),
    AssignReplicasToDirs: (scene) => ({ ...broker(scene), directories: [{ id: incarnationId, topics: [{ topicId: scene.topicId(scene.topic), partitions: [{ partitionIndex: 0 }] }] }] }),
    ControllerRegistration: (scene) => ({ controllerId: stranger, incarnationId, listeners: listeners(scene, 'CONTROLLER'), features }),
    // The envelope holds ListPartitionReassignments v0 for all topics, from User:ANONYMOUS.
    Envelope: () => ({
      requestData: Uint8Array.of(0, 46, 0, 0, 0, 0, 0, 1, 255, 255, 0, 0, 0, 117, 48, 0, 0),
      requestPrincipal: Uint8Array.of(0, 0, ...new TextEncoder().encode('\x05User\x0aANONYMOUS'), 0, 0),
      clientHostAddress: Uint8Array.of(127, 0, 0, 1),
    }),
  },
};

const inQuorum = (scene: Scene, partition: Message): Message => ({
  clusterId: scene.clusterId,
  topics: [{ name: metadataTopic, topic: metadataTopic, topicName: metadataTopic, topicId: 'AAAAAAAAAAAAAAAAAAAAAQ', partitions: [partition] }],
});

/** A newer epoch starts an election, whose result depends on timing. */
const newerEpoch = /(replica|leader)Epoch: (more|99)/;

export const quorum: Subject = {
  name: 'quorum',
  listener: 'controller',
  ownFields: ['highWatermark', 'endOffset', 'records', 'leaderEpoch', 'epoch'],
  // Apache Kafka 3.8.0 ends its process after a FetchSnapshot without topics.
  // A fetch with a replica's id adds an observer, which disappears after some time.
  kept: { Vote: newerEpoch, BeginQuorumEpoch: newerEpoch, EndQuorumEpoch: newerEpoch, FetchSnapshot: /^topics(\.partitions)?: none/, Fetch: /fetchOffset: 99|replicaId/ },
  async prepare(scene) {
    await scene.ask('Metadata', { topics: [] });
    scene.quorumEpoch = Number(structsAt(await scene.ask('DescribeQuorum', describeQuorum), 'topics.partitions')[0]?.['leaderEpoch']);
  },
  probes: () => [['DescribeCluster', {}]],
  templates: {
    Vote: (scene) => inQuorum(scene, { replicaEpoch: scene.quorumEpoch, replicaId: stranger, lastOffsetEpoch: 0, lastOffset: 1 }),
    BeginQuorumEpoch: (scene) => inQuorum(scene, { leaderId: stranger, leaderEpoch: scene.quorumEpoch - 1 }),
    EndQuorumEpoch: (scene) => inQuorum(scene, { leaderId: stranger, leaderEpoch: scene.quorumEpoch - 1 }),
    Fetch: (scene) => ({ ...inQuorum(scene, { currentLeaderEpoch: scene.quorumEpoch, lastFetchedEpoch: 0, partitionMaxBytes: 1 }), replicaId: -1, maxWaitMs: 0 }),
    FetchSnapshot: (scene) => ({ ...inQuorum(scene, { currentLeaderEpoch: scene.quorumEpoch, snapshotId: { endOffset: 5, epoch: 1 } }), replicaId: stranger }),
  },
};
