import { expect, test } from 'vitest';
import { portableCodecs } from '../../protocol/records/portable-codecs.ts';
import { batchesOf } from '../../protocol/records/record-batch.ts';
import { WireClient } from '../../protocol/testing/wire-client.ts';
import { startTestCluster, type TestCluster } from '../../testing/cluster.ts';
import { Asker } from '../testing/requests/ask-requests.ts';
import { batch, offsetCommit, offsetFetch, produce } from '../testing/requests/request-parts.ts';

function connect(cluster: TestCluster, client = 'client'): Promise<WireClient> {
  const { network } = cluster.client(client);
  return cluster.run(WireClient.connect(network, { host: 'worker1', port: 9092 }));
}

async function askerOf(cluster: TestCluster): Promise<Asker> {
  const asker = new Asker({
    differing: {
      port: 9092,
      controllerPort: 9093,
      logDir: '/kafka-logs',
      nowMs: cluster.clock.nowMs(),
    },
    connect: () => connect(cluster),
    run: (work) => cluster.run(work),
    pause: () => cluster.scheduler.advance(50),
  });
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  await asker.ask('CreateTopics', 5, () => ({ timeoutMs: 1_000, topics }));
  return asker;
}

test('producer.id.expiration.ms forgets idle producers', async () => {
  const cluster = await startTestCluster({
    properties: {
      'producer.id.expiration.ms': '3000',
      'producer.id.expiration.check.interval.ms': '1000',
    },
  });
  const asker = await askerOf(cluster);
  const header = { producerId: 5, producerEpoch: 0, baseSequence: 0 };
  await asker.ask('Produce', 9, () =>
    produce('orders', batch({ times: [cluster.clock.nowMs()], header })),
  );
  const producers = () => [
    ...(cluster.broker.services.replicas.local('orders', 0)?.log.producers.entries ?? []),
  ];
  await cluster.scheduler.advance(2_000);
  expect(producers()).toHaveLength(1);
  await cluster.scheduler.advance(4_000);
  expect(producers()).toHaveLength(0);
});

test('message.timestamp.difference.max.ms refuses records that are too old or too new', async () => {
  const limit = { 'log.message.timestamp.difference.max.ms': '60000' };
  const cluster = await startTestCluster({ properties: limit });
  const asker = await askerOf(cluster);
  const send = (differenceMs: number) =>
    asker.ask('Produce', 9, () =>
      produce('orders', batch({ times: [cluster.clock.nowMs() + differenceMs] })),
    );
  expect(await send(-50_000)).not.toContain('errorCode');
  expect(await send(-70_000)).toContain('INVALID_TIMESTAMP');
  expect(await send(70_000)).toContain('INVALID_TIMESTAMP');
});

test('max.connections.per.ip.overrides limits one address', async () => {
  const overrides = { 'max.connections.per.ip.overrides': 'busy:2,other:9' };
  const cluster = await startTestCluster({ properties: overrides });
  const clients: WireClient[] = [];
  for (const name of ['busy', 'busy', 'busy', 'calm', 'calm', 'calm']) {
    clients.push(await connect(cluster, name));
  }
  await cluster.scheduler.advance(10);
  expect(clients.map(({ isClosed }) => isClosed)).toEqual([
    false,
    false,
    true,
    false,
    false,
    false,
  ]);
});

test('offsets.topic.compression.codec compresses committed offsets, and they are read again', async () => {
  const cluster = await startTestCluster({
    properties: { 'offsets.topic.compression.codec': '1', 'offsets.topic.num.partitions': '1' },
    codecs: portableCodecs(),
  });
  const asker = await askerOf(cluster);
  await asker.ask('FindCoordinator', 4, () => ({ coordinatorKeys: ['g'] }));
  expect(await asker.ask('OffsetCommit', 8, () => offsetCommit('g'))).not.toContain('errorCode');
  const log = cluster.broker.services.replicas.local('__consumer_offsets', 0)?.log;
  const read = await log?.read(0, 10_000);
  const [first] = read?.kind === 'records' ? batchesOf(read.bytes) : [];
  expect(first?.compressionType).toBe('gzip');
  await cluster.stop();
  await cluster.start();
  const topics = [{ name: 'orders', partitionIndexes: [0] }];
  expect(await asker.ask('OffsetFetch', 7, () => offsetFetch('g', topics))).toContain(
    'committedOffset: 3',
  );
});

test('DeleteRecords refuses a topic that is compacted by a dynamic default', async () => {
  const cluster = await startTestCluster();
  const asker = await askerOf(cluster);
  await asker.ask('Produce', 9, () => produce('orders', batch({ times: [cluster.clock.nowMs()] })));
  const configs = [{ name: 'log.cleanup.policy', configOperation: 0, value: 'compact' }];
  await asker.ask('IncrementalAlterConfigs', 1, () => ({
    resources: [{ resourceType: 4, resourceName: '', configs }],
  }));
  await cluster.scheduler.advance(1_000);
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 1 }] }];
  const response = await asker.ask('DeleteRecords', 2, () => ({ topics, timeoutMs: 1_000 }));
  expect(response).toContain('POLICY_VIOLATION');
  expect(cluster.broker.services.replicas.local('orders', 0).log.logStartOffset).toBe(0);
});
