import { expect, test } from 'vitest';
import { TestEfak } from '../testing/efak.ts';
import { orders, startWithOrders } from '../testing/orders-scenario.ts';

const api = '/api/clusters/cluster1';

test('the lag of a dead cluster is unknown, on the page and for Prometheus', async () => {
  const { cluster, efak } = await startWithOrders();
  const metrics = async () => (await efak.fetch('GET', '/metrics')).text();
  expect(await efak.json('GET', `${api}/groups/billing`)).toMatchObject({ lag: 4 });
  expect(await metrics()).toMatch(/group_offset\{.*\} 6\n.*group_max_lag\{.*\} 4\n/s);
  cluster.machine(1).crash();
  await cluster.scheduler.advance(10_000);
  const group = await efak.json('GET', `${api}/groups/billing`);
  expect(group).not.toHaveProperty('lag');
  expect(group).toMatchObject({ partitions: [{ reason: 'no-answer' }] });
  expect((await metrics()).match(/^\w.*/gm)).toEqual([
    'efak_cluster_up{cluster_name="cluster1"} 0',
  ]);
});

test('a blacklisted topic is not listed, read or changed', async () => {
  const { cluster } = await startWithOrders();
  const efak = await TestEfak.start(cluster, {
    properties: { 'cluster1.efak.blacklist.topics': 'orders' },
  });
  await efak.logIn();
  await cluster.scheduler.advance(3_000);
  for (const path of [
    '/metrics',
    ...['topics', 'groups', 'groups/billing', 'log-dirs'].map((each) => `${api}/${each}`),
  ]) {
    expect(await (await efak.fetch('GET', path)).text(), path).not.toContain('orders');
  }
  for (const [method, path, body] of [
    ['GET', orders],
    ['GET', `${orders}/messages`],
    ['DELETE', orders],
    ['POST', `${orders}/records`, {}],
    ['POST', `${api}/sql`, { sql: 'select * from orders' }],
    ['POST', `${api}/groups/billing/offsets`, { topic: 'orders', to: 'latest' }],
  ] as const) {
    expect(await efak.json(method, path, body)).toMatchObject({
      message: 'there is no topic orders',
    });
  }
  await efak.stop();
});
