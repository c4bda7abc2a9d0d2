import { expect, test } from 'vitest';
import { type StateCheck, stateChecksOf } from '../../course/model/state-checks.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { holdsFor } from './verify.ts';

const topic = '$ME-tea';

test('a check holds only for the right state and the right learner', async () => {
  const cluster = await startTestCluster();
  const bootstrap = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), bootstrap);
  const configs = { 'min.insync.replicas': '1' };
  await cluster.run(
    admin.createTopic({ name: 'ada-tea', partitionCount: 1, replicationFactor: 1, configs }),
  );
  await cluster.run(
    new Producer(cluster.client(), bootstrap).sendAndWait({ topic: 'ada-tea', value: null }),
  );
  await cluster.run(
    new GroupAdmin(admin).alterOffsets('ada-cooks', [
      { topic: 'ada-tea', partition: 0, offset: 1 },
    ]),
  );
  const checksFor = (count: number): StateCheck[] => [
    { topic: { name: topic, partitions: count } },
    { topic: { name: topic, replicationFactor: count, inSync: true } },
    { records: { topic, atLeast: count } },
    { setting: { topic, name: 'min.insync.replicas', value: `${count}` } },
    { committed: { group: '$ME-cooks', topic, atLeast: count } },
  ];
  expect(await cluster.run(holdsFor(admin, 'ada', checksFor(1)))).toBe(true);
  for (const check of checksFor(2))
    expect(await cluster.run(holdsFor(admin, 'ada', [check]))).toBe(false);
  for (const check of checksFor(1))
    expect(await cluster.run(holdsFor(admin, 'bo', [check]))).toBe(false);
});

test('a step that reads a shared topic or a file cannot be verified', () => {
  const own = { records: { topic, atLeast: 1 } };
  expect(stateChecksOf([{ ...own, withinMs: 5 }])).toEqual([own]);
  expect(stateChecksOf([own, { records: { topic: 'class-tea', atLeast: 1 } }])).toBeUndefined();
  expect(stateChecksOf([own, { file: '/a', expect: { match: 'a' } }])).toBeUndefined();
});

test('a function of checks.ts prevents verification, unless it is only for the lab', () => {
  const own = { records: { topic, atLeast: 1 } };
  expect(stateChecksOf([own, { code: 'served' }])).toBeUndefined();
  expect(stateChecksOf([own, { code: 'served', onlyInLab: true }])).toEqual([own]);
  expect(stateChecksOf([{ code: 'served', onlyInLab: true }])).toBeUndefined();
});

test('verification gives up after 30 s, even if the admin client would wait longer', async () => {
  const cluster = await startTestCluster();
  const admin = Admin.create(cluster.client(), {
    'bootstrap.servers': cluster.bootstrap,
    'default.api.timeout.ms': '600000',
  });
  await cluster.crash();
  const startMs = cluster.clock.monotonicMs();
  expect(await cluster.run(holdsFor(admin, 'ada', [{ topic: { name: topic } }]))).toBe(false);
  expect(cluster.clock.monotonicMs() - startMs).toBeCloseTo(30_000, -3);
});
