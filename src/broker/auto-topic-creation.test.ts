import { expect, onTestFinished, test } from 'vitest';
import { findCoordinatorCall } from '../client/connection/api-calls.ts';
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
