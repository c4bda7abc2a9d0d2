import { afterEach, expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import { TestEfak } from '../testing/efak.ts';
import type { MessagePage } from './message.ts';

let efak: TestEfak | undefined;
afterEach(async () => {
  await efak?.stop();
});

async function startWithOrders(partitionCount = 1) {
  const cluster = await startTestCluster();
  const settings = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), settings);
  const topic = { name: 'orders', partitionCount, replicationFactor: 1, configs: {} };
  await cluster.run(admin.createTopic(topic));
  efak = await TestEfak.start(cluster);
  await efak.logIn();
  const read = async (query: string, name = 'orders') =>
    await (efak as TestEfak).json<MessagePage>(
      'GET',
      `/api/clusters/cluster1/topics/${name}/messages?${query}`,
    );
  return { cluster, settings, admin, read };
}

async function write(cluster: TestCluster, records: readonly Omit<Sent, 'topic'>[]): Promise<void> {
  const producer = new Producer(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  const sent = records.map((record) => producer.sendAndWait({ topic: 'orders', ...record }));
  await cluster.run(Promise.all(sent));
  await cluster.run(producer.close());
}

type Sent = Parameters<Producer['sendAndWait']>[0];

const textOf = (text: string) => new TextEncoder().encode(text);

function bytes(size: number, fill: (view: DataView) => void): Uint8Array {
  const view = new DataView(new ArrayBuffer(size));
  fill(view);
  return new Uint8Array(view.buffer);
}

test('records are found by time, the first ones of all partitions', async () => {
  const { cluster, admin, read } = await startWithOrders(2);
  const at = (partition: number, timestamp: number) => ({
    partition,
    timestamp,
    value: textOf(`${timestamp}`),
  });
  const even = Array.from({ length: 100 }, (_, index) => at(0, 1_000 + 2 * index));
  await write(cluster, [...even, at(1, 1_051), at(1, 1_053), at(1, 900)]);
  const valuesFrom = async (query: string) =>
    (await read(query)).messages.map(({ value }) => value?.text);
  expect(await valuesFrom('from=time&time=1050&limit=4')).toEqual(['1050', '1051', '1052', '1053']);
  expect(await valuesFrom('from=time&time=1197')).toEqual(['1198']);
  expect(await valuesFrom('from=time&time=5000')).toEqual([]);
  expect(await valuesFrom('from=offset&offset=98&partition=0')).toEqual(['1196', '1198']);
  expect((await read('from=offset&offset=98&partition=0')).isPartial).toBe(false);
  expect(await read('from=yesterday')).toMatchObject({ message: /^expected from=latest/ });
  admin.close();
});

test('keys and values are decoded in the wanted format, as Kafka serializes them', async () => {
  const { cluster, admin, read } = await startWithOrders();
  const key = bytes(4, (view) => view.setInt32(0, -7));
  const long = bytes(8, (view) => view.setBigInt64(0, 9_007_199_254_740_993n));
  const double = bytes(8, (view) => view.setFloat64(0, 0.1));
  await write(cluster, [{ key, value: long }, { value: double }, { value: textOf('{"id":1}') }]);
  const valuesAs = async (format: string) =>
    (await read(`from=earliest&key=int32&value=${format}`)).messages.map(({ value }) => value);
  const [first] = (await read('from=earliest&key=int32&value=int64')).messages;
  expect([first?.key?.text, first?.value?.text]).toEqual(['-7', '9007199254740993']);
  expect((await valuesAs('float64'))[1]).toEqual({ text: '0.1', sizeBytes: 8 });
  expect((await valuesAs('base64'))[2]?.text).toBe('eyJpZCI6MX0=');
  expect(await valuesAs('json')).toEqual([
    { hex: '00 20 00 00 00 00 00 01', sizeBytes: 8, isOther: true },
    { hex: '3f b9 99 99 99 99 99 9a', sizeBytes: 8, isOther: true },
    { text: '{"id":1}', sizeBytes: 8 },
  ]);
  const found = await read('from=earliest&value=int64&search=740993');
  expect(found.messages.map(({ offset }) => offset)).toEqual([0]);
  expect(await read('value=int7')).toMatchObject({
    message: expect.stringMatching(/^expected value=auto or value=json/),
  });
  admin.close();
});

test("records of Kafka's internal topics are decoded", async () => {
  const { cluster, settings, admin, read } = await startWithOrders();
  const committed = { topic: 'orders', partition: 0, offset: 42 };
  await cluster.run(new GroupAdmin(admin).alterOffsets('billing', [committed]));
  const transactional = { ...settings, 'transactional.id': 'payments' };
  const producer = new Producer(cluster.client(), transactional);
  await cluster.run(producer.initTransactions());
  await cluster.run(producer.close());
  const decoded = async (topic: string) =>
    (await read('from=earliest', topic)).messages.map(({ key, value }) => [
      JSON.parse(key?.text ?? ''),
      JSON.parse(value?.text ?? ''),
    ]);
  expect(await decoded('__consumer_offsets')).toContainEqual([
    { kind: 'offset-commit', groupId: 'billing', topic: 'orders', partition: 0 },
    expect.objectContaining({ offset: 42 }),
  ]);
  expect(await decoded('__transaction_state')).toContainEqual([
    { transactionalId: 'payments' },
    expect.objectContaining({ state: 'Empty', partitions: [] }),
  ]);
  // EFAK lists the new topics after its next round of measurements.
  await cluster.scheduler.advance(5_000);
  const topics = await efak?.json('GET', '/api/clusters/cluster1/topics');
  expect(topics).toMatchObject({ internal: ['__consumer_offsets', '__transaction_state'] });
  admin.close();
});

test('a search reaches back through a hot partition, finds headers, and names what it left out', async () => {
  const { cluster, admin, read } = await startWithOrders(12);
  const hay = (length: number) =>
    Array.from({ length }, () => ({ partition: 0, value: textOf('hay') }));
  const headers = [{ key: 'trace', value: textOf('needle') }];
  await write(cluster, [
    { partition: 0, value: textOf('x'.repeat(20_000)), headers },
    ...hay(5_000),
  ]);
  expect(await read('search=needle')).toMatchObject({
    messages: [{ offset: 0, value: { isCut: true, sizeBytes: 20_000 } }],
    scanned: 5_001,
    isPartial: false,
  });
  await write(cluster, hay(46_000));
  const page = await read('search=needle');
  expect(page).toMatchObject({
    messages: [],
    isPartial: true,
    unread: [{ partition: 0, first: 0, end: 51_001 - page.scanned }],
  });
  admin.close();
});

test('aborted and open transactions are marked, and SQL leaves them out', async () => {
  const { cluster, settings, admin, read } = await startWithOrders();
  const producer = new Producer(cluster.client(), { ...settings, 'transactional.id': 'pay' });
  await cluster.run(producer.initTransactions());
  for (const value of ['commit', 'abort', 'open'] as const) {
    producer.beginTransaction();
    await cluster.run(producer.sendAndWait({ topic: 'orders', value: textOf(value) }));
    if (value !== 'open') await cluster.run(producer[`${value}Transaction`]());
  }
  // The markers leave gaps between the offsets.
  const { messages } = await read('limit=3');
  expect(messages.map(({ offset, transaction }) => [offset, transaction])).toEqual([
    [4, 'undecided'],
    [2, 'aborted'],
    [0, undefined],
  ]);
  const withoutAborted = await read('from=earliest&aborted=hidden');
  expect(withoutAborted.messages.map(({ offset }) => offset)).toEqual([0, 4]);
  expect(
    await efak?.json('POST', '/api/clusters/cluster1/sql', { sql: 'select msg from orders' }),
  ).toMatchObject({
    rows: [['commit']],
    unread: [{ first: 4, end: 5, reason: 'open-transaction' }],
  });
  admin.close();
});

test('pages return each match once and in order, whatever the timestamps, the batches and the limits', async () => {
  const { cluster, admin, read } = await startWithOrders(3);
  const records = Array.from({ length: 600 }, (_, index) => ({
    partition: index % 7 === 0 ? 1 : 0,
    timestamp: 1_000 + ((index * 37) % 101),
    value: textOf(`${index % 11 === 0 ? '绿茶' : 'coffee'} ${index}`),
  }));
  for (let at = 0; at < records.length; at += 40) await write(cluster, records.slice(at, at + 40));
  for (const query of [
    'limit=37',
    'from=earliest&limit=37',
    'search=绿茶&limit=4&scan=30',
    'from=earliest&search=绿茶&limit=3',
  ]) {
    const pages = [await read(query)];
    for (let next = pages[0]?.next; next !== undefined; next = pages.at(-1)?.next)
      pages.push(await read(`${query}&resume=${next}`));
    for (const partition of [0, 1]) {
      const found = pages
        .flatMap(({ messages }) => messages)
        .filter((each) => each.partition === partition);
      const written = records
        .filter((each) => each.partition === partition)
        .map(({ value }) => new TextDecoder().decode(value));
      const wanted = written.filter((value) => !query.includes('search') || value.includes('绿茶'));
      expect(
        found.map(({ value }) => value?.text),
        query,
      ).toEqual(query.includes('earliest') ? wanted : wanted.reverse());
    }
    expect(pages.reduce((sum, { offsetsDone }) => sum + offsetsDone, 0)).toBe(600);
  }
  expect(await read('resume=0.1')).toMatchObject({
    message: 'resume: expected the `next` of a response',
  });
  admin.close();
});

test('a search looks only where it is told, beyond the cut, and a record can be had whole', async () => {
  const { cluster, admin, read } = await startWithOrders();
  const long = `${'x'.repeat(20_000)}tea`;
  await write(cluster, [
    { key: textOf('tea'), value: textOf('a') },
    { key: textOf('teapot'), value: textOf(long) },
    { value: null, headers: [{ key: 'drink', value: textOf('tea') }] },
  ]);
  const found = async (query: string) =>
    (await read(`from=earliest&${query}`)).messages.map(({ offset }) => offset);
  expect(await found('search=tea')).toEqual([0, 1, 2]);
  expect(await found('search=tea&in=key')).toEqual([0, 1]);
  expect(await found('search=tea&in=key-is')).toEqual([0]);
  expect(await found('search=tea&in=value')).toEqual([1]);
  expect(await found('search=drink%3Dtea&in=headers')).toEqual([2]);
  const whole = (rest: string) =>
    (efak as TestEfak).fetch('GET', `/api/clusters/cluster1/topics/orders/messages/0/${rest}`);
  expect(await (await whole('1')).text()).toBe(long);
  expect(await (await whole('1?part=key&as=text')).json()).toEqual({ text: 'teapot' });
  expect((await whole('3')).status).toBe(404);
  admin.close();
});
