import { expect, test } from 'vitest';
import { fetchOver } from '../../base/http/fetch-over.ts';
import { Admin } from '../client/admin/admin.ts';
import { ConfigAdmin } from '../client/admin/config-admin.ts';
import { Producer } from '../client/producer/producer.ts';
import { startTestCluster, type TestClusterOptions } from '../testing/cluster.ts';

const value = new Uint8Array(16_000);
const batches = 20;

/** Has the topic `t` with four partitions, on disks whose flush takes 10 ms of virtual time. */
async function openCluster(
  options: TestClusterOptions = {},
  configs: Record<string, string> = { 'flush.messages': '1' },
) {
  const properties = {
    'brokerlab.metrics.listener': 'http://:9404',
    'brokerlab.produce.overlap.enable': 'false',
    ...options.properties,
  };
  const cluster = await startTestCluster({ flushMs: 10, ...options, properties });
  const bootstrap = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), bootstrap);
  await cluster.run(
    admin.createTopic({
      name: 't',
      partitionCount: 4,
      replicationFactor: options.nodes ?? 1,
      configs,
    }),
  );
  return {
    cluster,
    logOf: (id = 1) => cluster.node(id).services.replicas.local('t', 0)!.log,
    set: (name: string, count: number, id = '1') =>
      cluster.run(
        new ConfigAdmin(admin).alter({ type: 'broker', name: id }, [{ name, value: `${count}` }]),
      ),
    async metric(pattern: string) {
      const connection = await cluster.run(
        cluster.client().network.connect({ host: 'worker1', port: 9404 }),
      );
      const text = await cluster.run(
        fetchOver(connection, 'worker1', '/metrics').then((response) => response.text()),
      );
      return Number(new RegExp(`^kafka.*${pattern}.* (\\S+)$`, 'm').exec(text)?.[1]);
    },
    /** Runs one producer for each listed partition. Returns how many flush times each of their batches took. */
    async write(partitions: readonly number[], acks = 'all') {
      const producers = partitions.map(
        () => new Producer(cluster.client(), { ...bootstrap, acks }),
      );
      const round = () =>
        producers.map((producer, index) =>
          producer.sendAndWait({ topic: 't', partition: partitions[index], value }),
        );
      await cluster.run(Promise.all(round()));
      const startMs = cluster.clock.monotonicMs();
      await cluster.run(Promise.all(Array.from({ length: batches }, round).flat()));
      const elapsedMs = cluster.clock.monotonicMs() - startMs;
      await cluster.run(Promise.all(producers.map((producer) => producer.close())));
      return Math.round(elapsedMs / batches / 10);
    },
  };
}

test('I/O threads bound the flushes in progress, and change while the broker runs', async () => {
  const { write, set, metric } = await openCluster({ properties: { 'num.io.threads': '1' } });
  expect(await write([0, 1, 2, 3])).toBe(4);
  expect(await metric('requestqueuetimems.*0.50.*Produce')).toBeCloseTo(30, -1);
  expect(await metric('localtimems.*0.50.*Produce')).toBeCloseTo(10, -1);
  expect(await metric('remotetimems.*0.50.*Produce')).toBe(0);
  const idleNs = await metric('avgidlepercent_count');
  await write([0, 1, 2, 3]);
  expect((await metric('avgidlepercent_count')) - idleNs).toBeLessThan(100e6);
  await set('num.io.threads', 2);
  expect(await write([0, 1, 2, 3])).toBe(2);
  await set('num.io.threads', 4);
  expect(await write([0, 1, 2, 3])).toBe(1);
  expect(await write([0, 0, 0, 0])).toBe(4);
});

test('a request beyond queued.max.requests waits outside the queue', async () => {
  const { write, metric } = await openCluster({
    properties: { 'num.io.threads': '1', 'queued.max.requests': '1' },
  });
  expect(await write([0, 1, 2, 3])).toBe(4);
  expect(await metric('requestqueuetimems.*0.50.*Produce')).toBeCloseTo(10, -1);
});

test.each(['num.io.threads', 'num.replica.fetchers'])(
  'a distant broker can double %s twice in a row',
  async (name) => {
    const { cluster, set } = await openCluster({
      nodes: 2,
      roles: { 2: 'broker' },
      nodeProperties: { 2: { [name]: '1' } },
    });
    cluster.network.delay('worker1', 'worker2', 50);
    for (const count of [2, 4, 8]) await set(name, count, '2');
    await expect(set(name, 17, '2')).rejects.toThrow('double the current value 8');
  },
);

test('a thread count may double the value in that broker’s own file', async () => {
  const { set } = await openCluster({
    nodes: 2,
    roles: { 2: 'broker' },
    nodeProperties: { 2: { 'num.io.threads': '1' } },
  });
  await expect(set('num.io.threads', 8, '2')).rejects.toThrow(
    'Invalid value org.apache.kafka.common.config.ConfigException: Dynamic thread count update validation failed for num.io.threads=8, value should not be greater than double the current value 1 for configuration Invalid dynamic configuration',
  );
  await set('num.io.threads', 2, '2');
});

test('acks=all waits for the leader’s flush, and then for the follower’s', async () => {
  const { write, logOf } = await openCluster({ nodes: 2 });
  expect(await write([0])).toBe(2);
  expect([1, 2].map((id) => logOf(id).recoveryPoint)).toEqual([batches + 1, batches + 1]);
  expect(await write([0], '1')).toBe(1);
});

test('a producer with acks=0 that closes loses no record to a flush', async () => {
  const { cluster, write, logOf } = await openCluster();
  await write([0], '0');
  await cluster.scheduler.advance(1000);
  expect(logOf().logEndOffset).toBe(batches + 1);
});

test.for([
  [{ 'log.flush.scheduler.interval.ms': '500' }, batches + 1],
  [{}, 0],
] as const)(
  'with %o, flush.ms flushes %i records in the background',
  async ([properties, count]) => {
    const { cluster, write, logOf } = await openCluster({ properties }, { 'flush.ms': '5000' });
    expect([await write([0]), logOf().recoveryPoint]).toEqual([0, 0]);
    await cluster.scheduler.advance(6000);
    expect(logOf().recoveryPoint).toBe(count);
  },
);

test('replica fetchers change while the broker runs, and replication continues', async () => {
  const { cluster, write, set, logOf } = await openCluster({ nodes: 2 });
  const slow = await write([0, 1, 2, 3]);
  for (const count of [2, 4])
    for (const id of ['1', '2']) await set('num.replica.fetchers', count, id);
  await cluster.scheduler.advance(1000);
  expect([slow > 2, await write([0, 1, 2, 3])]).toEqual([true, 2]);
  expect(logOf(1).logEndOffset).toBe(logOf(2).logEndOffset);
});
