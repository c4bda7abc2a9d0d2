import { expect, test, vi } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { BrokerError } from '../../kafka/client/connection/client-errors.ts';
import { ClusterAdmin } from '../collect/cluster-admin.ts';
import { startWithOrders } from '../testing/orders-scenario.ts';

const topic = '/api/clusters/cluster1/topics/orders';

test('a missing value is sent as empty text, and null as a tombstone', async () => {
  const { efak } = await startWithOrders();
  await efak.fetch('POST', `${topic}/records`, { key: 'gone' });
  await efak.fetch('POST', `${topic}/records`, { key: 'gone', value: null });
  await efak.fetch('POST', `${topic}/records`, { key: 'gone', tombstone: true });
  const { messages } = await efak.json('GET', `${topic}/messages?search=gone&from=earliest`);
  expect(messages).toMatchObject([{ value: { text: '' } }, { value: null }, { value: null }]);
});

test('a compacted topic is not emptied, and the error says what to change', async () => {
  const { efak, cluster } = await startWithOrders();
  const admin = Admin.create(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  const setPolicy = (value) =>
    cluster.run(
      new ConfigAdmin(admin).alter({ type: 'topic', name: 'orders' }, [
        { name: 'cleanup.policy', value },
      ]),
    );
  await setPolicy('compact');
  expect(await efak.json('POST', `${topic}/truncate`, {})).toMatchObject({
    message: expect.stringContaining('compact,delete'),
  });
  await setPolicy('compact,delete');
  expect(await efak.json('POST', `${topic}/truncate`, {})).toEqual({});
});

test('a search finds text that JSON has escaped, but not an escaped backslash', async () => {
  const { efak } = await startWithOrders();
  for (const city of ['北京', '\\u5317\\u4EAC', '\\\\u5317\\u4eac'])
    await efak.fetch('POST', `${topic}/records`, { value: `{"city":"${city}"}` });
  expect(await efak.json('GET', `${topic}/messages?search=北京`)).toMatchObject({ matched: 2 });
});

test('a topic has its partitions when its settings are denied', async () => {
  const { efak } = await startWithOrders();
  const { partitions } = await efak.json('GET', topic);
  vi.spyOn(ClusterAdmin.prototype, 'configs').mockRejectedValue(
    new BrokerError('TOPIC_AUTHORIZATION_FAILED'),
  );
  expect(await efak.json('GET', topic)).toEqual({ name: 'orders', partitions, configs: [] });
});

test('a search ignores the bytes of a number, and finds an escaped slash', async () => {
  const { efak } = await startWithOrders();
  for (const value of ['\0\0\0Z', '"a\\/b"'])
    await efak.fetch('POST', `${topic}/records`, { value });
  for (const [query, matched] of Object.entries({
    'Z&value=int32': 0,
    '90&value=int32': 1,
    'a/b': 1,
  }))
    expect(await efak.json('GET', `${topic}/messages?search=${query}`), query).toMatchObject({
      matched,
    });
});

test('a record with a wrong partition or wrong headers is refused', async () => {
  const { efak } = await startWithOrders();
  const send = (fields: object) => efak.json('POST', `${topic}/records`, fields);
  expect(await send({ partition: 1 })).toMatchObject({ message: 'orders has no partition 1' });
  for (const headers of ['a=b', [['', 'b']], { a: 1 }])
    expect(await send({ headers })).toMatchObject({ message: expect.stringContaining('headers') });
  expect(await send({ partition: 0, headers: { a: null } })).toEqual({ partition: 0, offset: 10 });
});
