import { expect, onTestFinished, test, vi } from 'vitest';
import { fileError } from '../../base/error-text.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import type { MovePage } from '../api/move-routes.ts';
import { TestEfak } from '../testing/efak.ts';
import type { RunningMove } from './running-moves.ts';

const diskFull = fileError('ENOSPC', '/ke/db/ke.db');
const moves = '/api/clusters/cluster1/moves';

/** `orders` has one partition of 8 MB, and `target` is a broker without it. */
async function startWithPlan() {
  const cluster = await startTestCluster({ nodes: 3 });
  const admin = Admin.create(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  onTestFinished(() => admin.close());
  const efak = await TestEfak.start(cluster);
  await efak.logIn();
  await efak.fetch('POST', '/api/clusters/cluster1/topics', { name: 'orders' });
  await efak.fetch('POST', '/api/clusters/cluster1/topics/orders/records', {
    value: 'x'.repeat(10_000),
    count: 800,
  });
  const replicas = async () =>
    (await cluster.run(admin.describeTopics(['orders'])))[0]?.partitions[0]?.replicas;
  const [source = 0] = (await replicas()) ?? [];
  const target = (source % 3) + 1;
  const plan = await efak.json<RunningMove[]>('POST', `${moves}/plan`, {
    topics: 'orders',
    brokers: target,
  });
  const configs = new ConfigAdmin(admin);
  const throttles = async () => {
    const resources = [
      { type: 'topic', name: 'orders' },
      ...['1', '2', '3'].map((name) => ({ type: 'broker', name }) as const),
    ] as const;
    const entries = (await cluster.run(configs.describe(resources))).flat();
    return entries
      .filter(
        ({ name, source: from }) => name.includes('.throttled.') && from.startsWith('DYNAMIC'),
      )
      .map(({ name, value }) => `${name}=${value}`);
  };
  return { cluster, efak, configs, plan, source, target, replicas, throttles };
}

test('a move keeps its throttle, shows progress, and loses the throttle also after a kill of EFAK', async () => {
  const { cluster, efak, plan, source, target, replicas, throttles } = await startWithPlan();
  expect(plan).toMatchObject([
    {
      topic: 'orders',
      partition: 0,
      from: [source],
      to: [target],
      totalBytes: expect.closeTo(8e6, -6),
    },
  ]);
  expect(await efak.json('POST', moves, { plan, throttle: 100_000 })).toEqual({});
  await cluster.scheduler.advance(30_000);
  const page = await efak.json<MovePage>('GET', moves);
  expect(page).toMatchObject({ moves: [{ from: [source], to: [target] }], throttle: 100_000 });
  expect(page.moves[0]?.copiedBytes).toBeGreaterThan(1e6);
  expect(page.moves[0]?.copiedBytes).toBeLessThan(6e6);
  expect((await efak.fetch('POST', moves, { plan })).status).toBe(409);
  await efak.fetch('POST', `${moves}/throttle`, { throttle: 5_000_000 });
  const next = await efak.startFromDisk();
  await efak.stop();
  await cluster.scheduler.advance(30_000);
  expect([await replicas(), await throttles()]).toEqual([[target], []]);
  expect(await next.json('GET', moves)).toEqual({ moves: [] });
  expect(await next.json('POST', moves, { plan })).toMatchObject({
    message: expect.stringContaining('nothing was moved'),
  });
  await next.stop();
});

test("a cancelled move leaves the replicas and the operator's own throttle as they were", async () => {
  const { cluster, efak, configs, plan, source, replicas, throttles } = await startWithPlan();
  const own = { name: 'leader.replication.throttled.rate', value: '7777777' };
  await cluster.run(configs.alter({ type: 'broker', name: String(source) }, [own]));
  await cluster.scheduler.advance(1_000);
  await efak.fetch('POST', moves, { plan, throttle: 10_000 });
  await cluster.scheduler.advance(10_000);
  expect(await throttles()).toHaveLength(6);
  const disk = vi.spyOn(efak.files, 'rename').mockRejectedValue(diskFull);
  for (const action of ['cancel', 'throttle']) {
    expect(await efak.json('POST', `${moves}/${action}`, { plan, throttle: 1e9 })).toMatchObject({
      message: expect.stringContaining('nothing was changed'),
    });
  }
  disk.mockRestore();
  expect(await efak.json('POST', `${moves}/cancel`, { plan })).toEqual({});
  await cluster.scheduler.advance(10_000);
  expect([await replicas(), await throttles()]).toEqual([[source], [`${own.name}=${own.value}`]]);
  const refusals = [
    [`${moves}/cancel`, { plan }, 'already ended'],
    [`${moves}/plan`, { topics: 'nothing', brokers: '1' }, 'there is no topic nothing'],
    [`${moves}/plan`, { topics: 'orders', brokers: '1, 9' }, 'broker 9 is not active'],
    [moves, { plan: [{ ...plan[0], to: [1, 1] }] }, 'plan: expected'],
    [moves, { plan, throttle: 5 }, 'expected a number from 1024'],
  ] as const;
  for (const [path, body, message] of refusals)
    expect(await efak.json('POST', path, body)).toMatchObject({
      message: expect.stringContaining(message),
    });
  await efak.stop();
});
