import { expect, test } from 'vitest';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { orders, startWithOrders } from '../testing/orders-scenario.ts';
import { parseMoment } from './parse-moment.ts';

const offsets = '/api/clusters/cluster1/groups/billing/offsets';

test('a previewed reset to the end does not skip records that arrived after the preview', async () => {
  const { efak } = await startWithOrders();
  const asked = { topic: 'orders', to: 'latest' };
  const plan = await efak.json('POST', offsets, asked);
  await efak.fetch('POST', `${orders}/records`, { value: 'x', count: 5 });
  expect(await efak.json('POST', offsets, { ...asked, plan, confirm: 'yes' })).toEqual(plan);
  expect(await efak.json('POST', offsets, asked)).toMatchObject([{ from: 10, offset: 15 }]);
});

test.each([
  ['committed offset of orders-0', offsets, { topic: 'orders', to: 'latest', confirm: 'yes' }],
  ['now has 2 partitions', `${orders}/partitions`, { count: 2 }],
  ['no longer has offset 2', `${orders}/truncate`, {}],
])('a plan is refused after a change: %s', async (reason, path, change) => {
  const { efak } = await startWithOrders();
  const asked = { topic: 'orders', to: 'offset', value: 2 };
  const plan = await efak.json('POST', offsets, asked);
  await efak.fetch('POST', path, change);
  const before = await efak.json('POST', offsets, asked);
  const response = await efak.fetch('POST', offsets, { ...asked, plan, confirm: 'yes' });
  expect([response.status, await response.text()]).toEqual([409, expect.stringContaining(reason)]);
  expect(await efak.json('POST', offsets, asked)).toEqual(before);
});

test('a reset of chosen partitions leaves the others alone', async () => {
  const { efak } = await startWithOrders();
  await efak.fetch('POST', `${orders}/partitions`, { count: 3 });
  const asked = { topic: 'orders', to: 'shift', value: 1, partitions: '0' };
  const plan = await efak.json('POST', offsets, asked);
  expect(await efak.json('POST', offsets, { ...asked, plan, confirm: 'yes' })).toEqual([
    { topic: 'orders', partition: 0, from: 6, offset: 7 },
  ]);
  expect(
    await efak.json('POST', offsets, { topic: 'orders', to: 'latest', partitions: [0, 2] }),
  ).toEqual([
    { topic: 'orders', partition: 0, from: 7, offset: 10 },
    { topic: 'orders', partition: 2, offset: 0 },
  ]);
  expect(await efak.json('POST', offsets, { ...asked, partitions: '0，5' })).toMatchObject({
    message: 'orders has no partition 5',
  });
});

test('a preview takes a written time, and says when the log does not have what was asked for', async () => {
  const { efak } = await startWithOrders();
  const preview = (to: string, value: string | number) =>
    efak.json('POST', offsets, { topic: 'orders', to, value });
  expect(await preview('offset', 99_999)).toMatchObject([{ offset: 10, note: 'after-end' }]);
  expect(await preview('shift', -7)).toMatchObject([{ offset: 0, note: 'before-start' }]);
  expect(await preview('time', 1_000)).toMatchObject([{ offset: 0, note: 'no-earlier-record' }]);
  expect(await preview('time', '2999-12-26 06:47')).toMatchObject([
    { offset: 10, note: 'no-later-record' },
  ]);
  expect(await preview('time', '2026-02-30 06:47')).toMatchObject({
    message: expect.stringContaining('expected a time such as'),
  });
  expect(parseMoment('2026-12-26 06:47+08:00')).toBe(Date.UTC(2026, 11, 25, 22, 47));
  expect(parseMoment('2026-12-26 06:47')).toBe(new Date(2026, 11, 26, 6, 47).getTime());
  const [entry] = await efak.json<unknown[]>('GET', '/api/audit');
  expect(entry).toMatchObject({
    detail: 'orders to time 2026-02-30 06:47 (preview)',
    status: 422,
    reason: expect.stringContaining('expected a time'),
  });
});

test('a group with members is neither reset nor deleted, and the error says what to do', async () => {
  const { cluster, efak } = await startWithOrders();
  const consumer = new Consumer(cluster.client('app'), {
    'bootstrap.servers': cluster.bootstrap,
    'group.id': 'billing',
  });
  consumer.subscribe(['orders']);
  await cluster.run(consumer.poll(10_000));
  const asked = { topic: 'orders', to: 'earliest' };
  const plan = await efak.json('POST', offsets, asked);
  const refusal = {
    message: 'nothing was changed, because billing has members. Stop its consumers first',
  };
  expect(await efak.json('POST', offsets, { ...asked, plan, confirm: 'yes' })).toMatchObject(
    refusal,
  );
  expect(await efak.json('DELETE', offsets.replace('/offsets', ''))).toMatchObject(refusal);
  await cluster.run(consumer.close());
  expect(await efak.json('POST', offsets, { ...asked, confirm: 'yes' })).toMatchObject([
    { offset: 0 },
  ]);
});
