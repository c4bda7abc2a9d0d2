import { expect, test } from 'vitest';
import { startTestCluster, type TestCluster } from '../../testing/cluster.ts';
import { Admin } from '../admin/admin.ts';
import { Producer } from '../producer/producer.ts';

function adminOf(cluster: TestCluster, properties: Record<string, string> = {}): Admin {
  const servers = { 'bootstrap.servers': cluster.bootstrap };
  return Admin.create(cluster.client(), { ...servers, ...properties });
}

const topic = { name: 'orders', partitionCount: 1, replicationFactor: 3, configs: {} };

test('a client finds the cluster although most bootstrap servers are gone', async () => {
  const cluster = await startTestCluster();
  const servers = { 'bootstrap.servers': 'gone:9092,worker1:1,worker1:9092' };
  const admin = adminOf(cluster, servers);
  expect(await cluster.run(admin.brokers())).toMatchObject([{ host: 'worker1', port: 9_092 }]);
  admin.close();
});

test('a call fails after its timeout when no broker can be reached, and says why', async () => {
  const cluster = await startTestCluster();
  const properties = { 'bootstrap.servers': 'worker1:1', 'default.api.timeout.ms': '5000' };
  const admin = adminOf(cluster, properties);
  const startedAtMs = cluster.clock.monotonicMs();
  await expect(cluster.run(admin.listTopics())).rejects.toMatchObject({
    javaName: 'org.apache.kafka.common.errors.TimeoutException',
    cause: { message: 'no broker can be reached' },
  });
  expect(cluster.clock.monotonicMs() - startedAtMs).toBeGreaterThanOrEqual(5_000);
  admin.close();
});

test('a request over a cut network times out, and the next attempt succeeds when it is whole', async () => {
  const cluster = await startTestCluster();
  const admin = adminOf(cluster, { 'request.timeout.ms': '2000' });
  await cluster.run(admin.listTopics());
  cluster.network.cut('client', 'worker1');
  const listed = admin.listTopics();
  let isAnswered = false;
  void listed.then(() => {
    isAnswered = true;
  });
  await cluster.scheduler.advance(10_000);
  expect(isAnswered).toBe(false);
  cluster.network.heal();
  expect(await cluster.run(listed)).toEqual([]);
  admin.close();
});

test('a producer follows the leader when its broker dies, and loses nothing', async () => {
  const cluster = await startTestCluster({ nodes: 3 });
  const admin = adminOf(cluster);
  await cluster.run(admin.createTopic(topic));
  const leader = async () => {
    const [described] = await cluster.run(admin.describeTopics(['orders']));
    return described?.partitions[0]?.leader;
  };
  const producer = new Producer(cluster.client('shop'), { 'bootstrap.servers': cluster.bootstrap });
  const errors: unknown[] = [];
  const send = (value: number) =>
    producer.send({ topic: 'orders', value: Uint8Array.of(value) }, ({ error }) => {
      errors.push(error);
    });
  send(1);
  await cluster.run(producer.flush());
  const former = (await leader()) ?? 0;
  await cluster.crash(former);
  send(2);
  await cluster.run(producer.flush());
  expect(errors).toEqual([undefined, undefined]);
  expect(await leader()).not.toBe(former);
  const offsets = await cluster.run(
    admin.listOffsets([{ topic: 'orders', partition: 0, timestamp: -1 }]),
  );
  expect(offsets).toMatchObject([{ offset: 2 }]);
  await cluster.run(producer.close());
  admin.close();
});

test('a closed client ends what it was waiting for', async () => {
  const cluster = await startTestCluster();
  const admin = adminOf(cluster, { 'bootstrap.servers': 'worker1:1' });
  const listed = admin.listTopics();
  const outcome = listed.catch((error: unknown) => error);
  await cluster.scheduler.advance(1_000);
  admin.close();
  expect(await cluster.run(outcome)).toMatchObject({ name: 'ClosedError' });
});
