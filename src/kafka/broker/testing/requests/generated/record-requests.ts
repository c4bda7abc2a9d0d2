import { errorCodeOf } from '../../../../protocol/error-codes.ts';
import type { Message } from '../../../../protocol/testing/sample-requests.ts';
import { batch, produce } from '../request-parts.ts';
import { structsAt } from './asked-node.ts';
import type { Dice } from './dice.ts';
import { offsetsOf, offsetsProbe } from './group-requests.ts';
import type { Scene, Subject } from './scene.ts';

const timeoutMs = 30_000;
const transactional = 0x10;

const topicConfigs: readonly Record<string, string>[] = [
  { 'cleanup.policy': 'compact' },
  { 'message.timestamp.type': 'LogAppendTime' },
  { 'compression.type': 'uncompressed', 'max.message.bytes': '1000' },
  { 'compression.type': 'gzip', 'max.message.bytes': '1000' },
  { 'compression.type': 'zstd' },
  { 'message.timestamp.before.max.ms': '3600000' },
  { 'min.insync.replicas': '2' },
  { 'segment.bytes': '1000' },
];

function anyBatch(dice: Dice, version: number): Uint8Array {
  const compression = dice.pick('none', 'none', 'gzip', 'gzip', 'snappy', 'lz4', version < 7 ? 'gzip' : 'zstd');
  const times = dice.pick([1_000], [2_000, 4_000], [5_000, 3_000, 1_000]);
  const header = dice.oneIn(3) ? { producerId: 1_000_000, producerEpoch: dice.below(2), baseSequence: dice.below(4) } : {};
  return batch({ compression, times, header, key: 'k'.repeat(dice.pick(1, 1, 5_000)) });
}

/** Returns one or both topics of the scene, each with the entries that `each` makes for some partitions. */
function topicsOf<T>(scene: Scene, dice: Dice, each: (index: number) => T): Message[] {
  return dice.some([scene.topic, scene.otherTopic]).map((name) => {
    const partitions = dice.some(name === scene.topic ? [0, 1] : [0]).map(each);
    return { name, topic: name, topicId: scene.topicId(name), partitions, partitionData: partitions, partitionIndexes: partitions };
  });
}

function logProbes(scene: Scene): [string, Message][] {
  const all = (each: (index: number) => unknown) =>
    [scene.topic, scene.otherTopic].map((name) => {
      const partitions = (name === scene.topic ? [0, 1] : [0]).map(each);
      return { name, topicId: scene.topicId(name), partitions, partitionIndexes: partitions };
    });
  return [
    ['Fetch', { maxWaitMs: 0, isolationLevel: 1, topics: all((partition) => ({ partition, partitionMaxBytes: 1_000_000 })) }],
    ['ListOffsets', { replicaId: -1, topics: all((partitionIndex) => ({ partitionIndex, timestamp: -1 })) }],
    ['ListOffsets', { replicaId: -1, topics: all((partitionIndex) => ({ partitionIndex, timestamp: -2 })) }],
    ['DescribeProducers', { topics: all((index) => index) }],
  ];
}

export const records: Subject = {
  name: 'records',
  listener: 'broker',
  ownFields: ['partitionSize'],
  // Kafka never responds to null records.
  kept: { Produce: /records: null/ },
  async prepare(scene, dice) {
    await scene.createTopics(dice.pick(...topicConfigs));
    for (const times of [[1_000, 2_000], [4_000], [3_000]]) await scene.ask('Produce', produce(scene.topic, batch({ times })));
  },
  probes: logProbes,
  templates: {
    Produce: (scene, dice, version) => ({ acks: dice.pick(1, -1), timeoutMs, topicData: topicsOf(scene, dice, (index) => ({ index, records: anyBatch(dice, version) })) }),
    Fetch: (scene, dice) => ({
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: 1_000_000,
      isolationLevel: dice.below(2),
      ...dice.pick<Message>({ sessionEpoch: -1 }, { sessionEpoch: 0 }, scene.session, scene.session),
      topics: topicsOf(scene, dice, (partition) => ({ partition, fetchOffset: dice.pick(0, 0, 1, 4), currentLeaderEpoch: dice.pick(-1, 0), partitionMaxBytes: 1_000_000 })),
      forgottenTopicsData: dice.oneIn(5) ? topicsOf(scene, dice, (index) => index) : [],
    }),
    ListOffsets: (scene, dice, version) => {
      const times = [-1, -2, 0, 2_500, 9_000, ...(version < 7 ? [] : [-3]), ...(version < 8 ? [] : [-4])];
      // Version 0 compares a time with the times of files.
      const timestamp = () => (version === 0 ? dice.pick(-1, -2) : dice.pick(...times));
      return { replicaId: -1, isolationLevel: dice.below(2), topics: topicsOf(scene, dice, (partitionIndex) => ({ partitionIndex, timestamp: timestamp(), currentLeaderEpoch: dice.pick(-1, 0) })) };
    },
    DeleteRecords: (scene, dice) => ({ timeoutMs, topics: topicsOf(scene, dice, (partitionIndex) => ({ partitionIndex, offset: dice.pick(0, 1, 2, -1) })) }),
    OffsetForLeaderEpoch: (scene, dice) => ({ replicaId: -1, topics: topicsOf(scene, dice, (partition) => ({ partition, leaderEpoch: 0, currentLeaderEpoch: dice.pick(-1, 0) })) }),
    DescribeProducers: (scene, dice) => ({ topics: topicsOf(scene, dice, (index) => index) }),
    DescribeLogDirs: (scene, dice) => ({ topics: topicsOf(scene, dice, (index) => index) }),
  },
};

const ids = (scene: Scene): Message => ({ transactionalId: scene.transactionalId, ...scene.producer });

function addPartitions(scene: Scene, topics: readonly Message[], verifyOnly = false): Message {
  const { transactionalId, producer } = scene;
  const old = { v3AndBelowTransactionalId: transactionalId, v3AndBelowProducerId: producer.producerId, v3AndBelowProducerEpoch: producer.producerEpoch, v3AndBelowTopics: topics };
  return { ...old, transactions: [{ ...ids(scene), verifyOnly, topics }] };
}

function produceInTransaction(scene: Scene, baseSequence: number): Message {
  const header = { ...scene.producer, baseSequence, attributes: transactional };
  return produce(scene.topic, batch({ header }), { acks: -1, timeoutMs, transactionalId: scene.transactionalId });
}

async function settleTransaction(scene: Scene): Promise<void> {
  let state = '';
  await scene.node.until('the markers are written', async () => {
    const reply = await scene.ask('DescribeTransactions', { transactionalIds: [scene.transactionalId] });
    state = String(structsAt(reply, 'transactionStates')[0]?.['transactionState']);
    return !state.startsWith('Prepare');
  });
  if (state === 'Ongoing') return;
  await scene.node.until('the group has seen the marker', async () => {
    const reply = await scene.ask(...offsetsProbe(scene));
    return structsAt(reply, 'groups.topics.partitions').every(({ errorCode }) => errorCode !== errorCodeOf('UNSTABLE_OFFSET_COMMIT'));
  });
}

export const transactions: Subject = {
  name: 'transactions',
  // A marker with a newer epoch fences the coordinator, and the transaction never ends.
  // Kafka never responds to a marker with no partitions or with one twice, or to null records.
  // Two entries for one transaction race with each other.
  kept: { WriteTxnMarkers: /Epoch: (more|99)|^markers\..*: (none|twice)/, Produce: /records: null/, AddPartitionsToTxn: /^transactions: twice/ },
  async prepare(scene, dice) {
    const { transactionalId, topic, group } = scene;
    await scene.createTopics();
    await scene.ask('InitProducerId', { transactionalId, transactionTimeoutMs: 600_000 });
    if (dice.oneIn(4)) return;
    await scene.ask('AddPartitionsToTxn', addPartitions(scene, [{ name: topic, partitions: [0] }]));
    await scene.ask('Produce', produceInTransaction(scene, 0));
    await scene.ask('AddOffsetsToTxn', { ...ids(scene), groupId: group });
  },
  settle: settleTransaction,
  probes: (scene) => [...logProbes(scene), offsetsProbe(scene), ['DescribeTransactions', { transactionalIds: [scene.transactionalId] }]],
  templates: {
    Produce: (scene, dice) => produceInTransaction(scene, dice.below(3)),
    InitProducerId: (scene, dice) => ({ transactionTimeoutMs: 600_000, ...dice.pick(ids(scene), ids(scene), { transactionalId: scene.transactionalId }, { transactionalId: null }) }),
    AddPartitionsToTxn: (scene, dice) => addPartitions(scene, topicsOf(scene, dice, Number), dice.oneIn(3)),
    AddOffsetsToTxn: (scene) => ({ ...ids(scene), groupId: scene.group }),
    TxnOffsetCommit: (scene, dice) => ({ ...ids(scene), groupId: scene.group, topics: offsetsOf(scene, dice) }),
    EndTxn: (scene, dice) => ({ ...ids(scene), committed: dice.oneIn(2) }),
    WriteTxnMarkers: (scene, dice) => ({ markers: [{ ...scene.producer, transactionResult: dice.oneIn(2), coordinatorEpoch: 0, topics: [{ name: scene.topic, partitionIndexes: [dice.below(2)] }] }] }),
    DescribeTransactions: (scene) => ({ transactionalIds: [scene.transactionalId] }),
    ListTransactions: (scene, dice) => ({ stateFilters: dice.pick([], ['Ongoing'], ['Empty', 'CompleteCommit']), producerIdFilters: dice.pick([], [scene.producer.producerId]) }),
  },
};
