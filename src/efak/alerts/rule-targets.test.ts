import { expect, onTestFinished, test } from 'vitest';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import type { TestEfak } from '../testing/efak.ts';
import { orders, startWithOrders } from '../testing/orders-scenario.ts';
import { parseMessage } from './alert-rule.ts';
import type { AlertEvent } from './alert-store.ts';
import { matchesTarget } from './rule-targets.ts';

const groups = '/api/clusters/cluster1/groups';
const reset = (efak: TestEfak, group: string, to: string) =>
  efak.fetch('POST', `${groups}/${group}/offsets`, { topic: 'orders', to, confirm: 'yes' });

async function alertsOf(efak: TestEfak) {
  const { events } = await efak.json<{ events: AlertEvent[] }>('GET', '/api/alerts');
  return events.map(({ state, message }) => `${state} ${parseMessage(message)?.target}`).sort();
}

test('a pattern is a list of names with * for any text', () => {
  const names = ['a', 'aa', 'a.b', 'axb', 'a-x-b', 'c'];
  const matches = (pattern: string) => names.filter((name) => matchesTarget(pattern, name));
  expect(['a*a', 'a.b， c', 'a*x*b'].map(matches)).toEqual([
    ['aa'],
    ['a.b', 'c'],
    ['axb', 'a-x-b'],
  ]);
});

test('each matching group has its own alert, which survives a restart and ends with the group', async () => {
  const { cluster, efak } = await startWithOrders();
  await efak.fetch('POST', '/api/alerts', {
    cluster: 'cluster1',
    kind: 'group-lag',
    target: '*',
    threshold: 3,
  });
  for (const group of ['audit', 'console-consumer-17']) await reset(efak, group, 'earliest');
  await cluster.scheduler.advance(25_000);
  const open = ['PROBLEM audit', 'PROBLEM billing'];
  expect(await alertsOf(efak)).toEqual(open);
  expect(
    await efak.json(
      'GET',
      '/api/alerts/dry-run?cluster=cluster1&kind=group-lag&target=*&threshold=5',
    ),
  ).toMatchObject({ firings: [{ target: 'audit' }] });
  const next = await efak.startFromDisk();
  onTestFinished(() => next.stop());
  await cluster.scheduler.advance(5_000);
  await reset(next, 'billing', 'latest');
  await next.fetch('DELETE', `${groups}/audit`);
  await cluster.scheduler.advance(5_000);
  expect(await alertsOf(next)).toEqual(['NORMAL audit', 'NORMAL billing', ...open]);
});

test('a deleted group ends its alert while another group has an unknown lag', async () => {
  const { cluster, efak } = await startWithOrders();
  const rule = { cluster: 'cluster1', kind: 'group-lag', target: 'bill*', threshold: 3 };
  await efak.fetch('POST', '/api/alerts', rule);
  const consumer = new Consumer(cluster.client(), {
    'bootstrap.servers': cluster.bootstrap,
    'group.id': 'never-commits',
    'enable.auto.commit': 'false',
  });
  consumer.subscribe(['orders']);
  await cluster.run(consumer.poll(20_000));
  await efak.fetch('POST', `${orders}/records`, { value: 'new' });
  await cluster.scheduler.advance(60_000);
  expect(await efak.json('GET', `${groups}/never-commits`)).toMatchObject({ isLagAtLeast: true });
  await efak.fetch('DELETE', `${groups}/billing`);
  await cluster.scheduler.advance(5_000);
  expect(await alertsOf(efak)).toEqual(['NORMAL billing', 'PROBLEM billing']);
  await cluster.run(consumer.close());
});

test('a stuck group fires until it commits, and an offset beyond the end is flagged', async () => {
  const { cluster, efak } = await startWithOrders();
  await efak.fetch('POST', '/api/alerts', {
    cluster: 'cluster1',
    kind: 'group-stuck',
    target: 'bill*',
  });
  const consumer = new Consumer(cluster.client(), {
    'bootstrap.servers': cluster.bootstrap,
    'group.id': 'billing',
    'enable.auto.commit': 'false',
  });
  consumer.subscribe(['orders']);
  await cluster.run(consumer.poll(20_000));
  await cluster.scheduler.advance(60_000);
  expect(await alertsOf(efak)).toEqual(['PROBLEM billing']);
  expect(await efak.json('DELETE', `${groups}/billing/offsets/orders`)).toMatchObject({
    message: expect.stringContaining('Stop its consumers'),
  });
  await cluster.run(consumer.commit([{ topic: 'orders', partition: 0, offset: 99 }]));
  await cluster.scheduler.advance(5_000);
  expect(await alertsOf(efak)).toEqual(['NORMAL billing', 'PROBLEM billing']);
  expect(await efak.json('GET', `${groups}/billing`)).toMatchObject({
    diagnosis: { status: 'beyond-end' },
  });
  await cluster.run(consumer.close());
});

test('a group that hangs before its first commit keeps its alert while its consumer is replaced', async () => {
  const { cluster, efak } = await startWithOrders();
  await efak.fetch('POST', '/api/alerts', {
    cluster: 'cluster1',
    kind: 'group-stuck',
    target: 'new',
  });
  const join = async () => {
    const consumer = new Consumer(cluster.client(), {
      'bootstrap.servers': cluster.bootstrap,
      'group.id': 'new',
      'enable.auto.commit': 'false',
    });
    consumer.subscribe(['orders']);
    await cluster.run(consumer.poll(20_000));
    return consumer;
  };
  const first = await join();
  await efak.fetch('POST', `${orders}/records`, { value: 'poison' });
  await cluster.scheduler.advance(60_000);
  expect(await alertsOf(efak)).toEqual(['PROBLEM new']);
  await cluster.run(first.close());
  await cluster.scheduler.advance(20_000);
  expect(await alertsOf(efak)).toEqual(['PROBLEM new']);
  const second = await join();
  expect(await efak.json('GET', `${groups}/new`)).toMatchObject({
    diagnosis: { uncommitted: [{ topic: 'orders', partition: 0 }] },
  });
  await cluster.run(second.close());
  expect(await alertsOf(efak)).toEqual(['PROBLEM new']);
  await reset(efak, 'new', 'latest');
  await cluster.scheduler.advance(5_000);
  expect(await alertsOf(efak)).toEqual(['NORMAL new', 'PROBLEM new']);
});
