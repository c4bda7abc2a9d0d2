import { expect, test } from 'vitest';
import { portableCodecs } from '../protocol/records/portable-codecs.ts';
import { WireClient } from '../protocol/testing/wire-client.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { Asker } from './testing/requests/ask-requests.ts';
import { batch, produce } from './testing/requests/request-parts.ts';

const topicId = 'c3RyYW5nZXItaW5jYXJuQQ';
const quota = (entityType: string, entityName: string, key: string, value: number) => ({
  entries: [{ entity: [{ entityType, entityName }], ops: [{ key, value }] }],
});
const configs = [
  { name: 'compression.type', value: 'uncompressed' },
  { name: 'max.message.bytes', value: '2000' },
];
const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1, configs }];
const stranger = { groupId: 'g', memberId: 'nobody', generationIdOrMemberEpoch: 1 };

/** Apache Kafka 3.8.0 refuses these requests in the same way. */
const refusals = [
  [
    'Produce',
    9,
    'MESSAGE_TOO_LARGE',
    produce('orders', batch({ compression: 'gzip', key: 'k'.repeat(5_000) })),
  ],
  [
    'OffsetCommit',
    8,
    'UNKNOWN_TOPIC_OR_PARTITION',
    { ...stranger, topics: [{ name: 'orders', partitions: [{ partitionIndex: 9 }] }] },
  ],
  ['Metadata', 12, 'UNKNOWN_TOPIC_ID', { topics: [{ name: 'orders', topicId }] }],
  ['Metadata', 11, 'INVALID_REQUEST', { topics: [{ name: 'orders', topicId }] }],
  ['AlterClientQuotas', 1, 'Empty user not supported', quota('user', '', 'producer_byte_rate', 1)],
  [
    'AlterClientQuotas',
    1,
    'is too large for a LONG.',
    quota('user', 'u', 'producer_byte_rate', 1e30),
  ],
  [
    'AlterClientQuotas',
    1,
    'is too large for an INT.',
    quota('ip', '127.0.0.1', 'connection_creation_rate', 1e10),
  ],
  ['ConsumerGroupHeartbeat', 0, 'INVALID_REQUEST', { groupId: '' }],
  [
    'ConsumerGroupHeartbeat',
    0,
    'SubscribedTopicNames must be set',
    { groupId: 'g', rebalanceTimeoutMs: 1, subscribedTopicNames: [], topicPartitions: [] },
  ],
] as const;

test.each(refusals)('%s v%i is refused: %s', async (api, version, error, request) => {
  const properties = {
    'group.coordinator.rebalance.protocols': 'classic,consumer',
    'offsets.topic.num.partitions': '1',
  };
  const cluster = await startTestCluster({ properties, codecs: portableCodecs() });
  const asker = new Asker({
    differing: { port: 9092, controllerPort: 9093, logDir: '/kafka-logs', nowMs: 0 },
    connect: () => WireClient.connect(cluster.client().network, { host: 'worker1', port: 9092 }),
    run: (work) => cluster.run(work),
    pause: () => cluster.scheduler.advance(50),
  });
  await asker.ask('CreateTopics', 7, () => ({ timeoutMs: 1_000, topics }));
  await asker.ask('FindCoordinator', 4, () => ({ coordinatorKeys: ['g'] }));
  expect(await asker.ask(api, version, () => request)).toContain(error);
});
