import { expect, onTestFinished, test } from 'vitest';
import { findCoordinatorCall } from '../client/connection/api-calls.ts';
import { Producer } from '../client/producer/producer.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { NodeChannel } from './metadata/channel/node-channel.ts';

test('with too few brokers for the offsets topic, the log names the setting', async () => {
  const properties = { 'offsets.topic.replication.factor': '3' };
  const cluster = await startTestCluster({ properties });
  const channel = new NodeChannel(cluster.client(), {
    address: () => ({ host: 'worker1', port: 9092 }),
    clientId: 'test',
    requestTimeoutMs: 30_000,
  });
  onTestFinished(() => channel.dispose());
  await cluster.run(channel.send(findCoordinatorCall, { keyType: 0, coordinatorKeys: ['group'] }));
  const warning = () => cluster.logLines.find((line) => line.includes('Auto-creation'));
  await cluster.until(() => warning() !== undefined, 5_000);
  expect(warning()).toContain('Start more brokers, or lower offsets.topic.replication.factor.');
});

test.for([
  ['the broker', [1, 2]],
  ['the controller, if the broker has none', [3]],
] as const)('an auto-created topic has the defaults of %s', async ([, ids]) => {
  const defaults = { 'num.partitions': '4', 'default.replication.factor': '2' };
  const cluster = await startTestCluster({
    nodes: 3,
    roles: { 1: 'broker', 2: 'broker', 3: 'controller' },
    nodeProperties: Object.fromEntries(ids.map((id) => [id, defaults])),
  });
  const producer = new Producer(cluster.client(), { 'bootstrap.servers': 'worker1:9092' });
  await cluster.run(producer.sendAndWait({ topic: 'new', value: Uint8Array.of(1) }));
  await cluster.run(producer.close());
  const [topic] = cluster.node(3).quorum.metadata.image.topics.byId.values();
  expect(topic?.partitions.map(({ replicas }) => replicas.length)).toEqual([2, 2, 2, 2]);
});
