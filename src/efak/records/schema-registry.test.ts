import { expect, onTestFinished, test } from 'vitest';
import { serveHttp } from '../../base/http/http-server.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { readEfakConfig } from '../config/efak-config.ts';
import { framed } from '../testing/framed.ts';
import { orders, startWithOrders } from '../testing/orders-scenario.ts';
import { avroDecoder } from './avro-decoder.ts';
import type { MessagePage } from './message.ts';

const key = 'cluster1.efak.schema.registry.urls';
const answers: Readonly<Record<string, object>> = {
  '/base/schemas/ids/1': { schema: '"string"' },
  '/base/schemas/ids/2': {
    schema: '{"type":"array","items":"Size"}',
    references: [{ name: 'Size', subject: 'a/size', version: 3 }],
  },
  '/base/schemas/ids/70?subject=orders-key': { schema: '"string"' },
  '/base/schemas/ids/70?subject=orders-value': {
    subject: ':.eu:orders-value',
    schema: '{"type":"array","items":"Size"}',
    references: [{ name: 'Size', subject: 'a/size', version: 3 }],
  },
  '/base/subjects/%3A.eu%3Aa%2Fsize/versions/3': {
    schema: '{"type":"enum","name":"Size","symbols":["KLEIN","GROSS"]}',
  },
  '/base/subjects/a%2Fsize/versions/3': {
    schema: '{"type":"enum","name":"Size","symbols":["SMALL","LARGE"]}',
  },
};

async function startWithRegistry(records: readonly { key?: Uint8Array; value: Uint8Array }[]) {
  const { cluster, efak } = await startWithOrders({
    properties: { [key]: 'http://nowhere:1,http://ann:p%2Fw茶@registry:8081/base/' },
  });
  const producer = new Producer(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  await cluster.run(
    Promise.all(records.map((record) => producer.sendAndWait({ topic: 'orders', ...record }))),
  );
  await cluster.run(producer.close());
  const asked: string[] = [];
  const handler = ({ url, headers }: Request) => {
    const { pathname, search } = new URL(url);
    asked.push(pathname);
    if (headers.get('authorization') !== `Basic ${Buffer.from('ann:p/w茶').toString('base64')}`)
      return new Response('', { status: 401 });
    const answer = answers[pathname + search] ?? answers[pathname];
    return Response.json(answer ?? {}, { status: answer ? 200 : 404 });
  };
  const startRegistry = async () => {
    const address = { host: '', port: 8081 };
    const server = await cluster.run(
      serveHttp({
        ...cluster.client('registry'),
        address,
        handler,
        onError: (error) => asked.push(String(error)),
      }),
    );
    onTestFinished(() => cluster.run(server.close()));
  };
  const read = (query = '') =>
    efak.json<MessagePage>('GET', `${orders}/messages?from=offset&offset=10&${query}`);
  return { cluster, asked, startRegistry, read };
}

test.each([
  ['"bytes"', '"aGk="'],
  ['{"type":"bytes"}', '"aGk="'],
  ['{"type":"bytes","logicalType":"decimal","precision":5,"scale":2}', '267.29'],
])('a record with the schema %s has no length', (text, json) => {
  const source = { text, references: new Map() } as Parameters<typeof avroDecoder>[0];
  expect(avroDecoder(source)(Buffer.from('hi'))).toBe(json);
});

test('records say that the registry is down, and are decoded when it is back', async () => {
  const records = [
    { key: framed(1, [2, 0x6b]), value: framed(2, [2, 2, 0]) },
    { value: framed(2, [2, 8, 0]) },
  ];
  const { cluster, asked, startRegistry, read } = await startWithRegistry(records);
  const without = await read('search=LARGE');
  expect(without).toMatchObject({
    messages: [],
    isPartial: true,
    undecoded: { count: 3, problem: expect.stringContaining('registry:8081') },
  });
  expect(JSON.stringify(without)).not.toContain('ann:');
  await startRegistry();
  await cluster.scheduler.advance(11_000);
  expect((await read()).messages).toMatchObject([
    { key: { text: 'k' }, value: { text: '["LARGE"]', schema: { id: 2, type: 'AVRO' } } },
    { value: { problem: expect.stringContaining('the bytes do not fit schema 2') } },
  ]);
  expect((await read('search=k&in=key-is')).messages).toHaveLength(1);
  expect(asked).toHaveLength(3);
});

test('binary numbers do not flood the registry', async () => {
  const { asked, startRegistry, read } = await startWithRegistry(
    Array.from({ length: 100 }, (_, index) => ({ value: framed(100 + index, [0, 0, 0]) })),
  );
  await startRegistry();
  expect((await read('value=int64&search=1')).undecoded).toBeUndefined();
  expect(asked).toEqual([]);
  expect((await read('search=tea')).undecoded?.count).toBe(100);
  expect(new Set(asked).size).toBe(20);
});

test('a wrong address stops the start, and its password is not in the message', () => {
  const { config, notes } = readEfakConfig({
    'efak.kafka.cluster.alias': 'cluster1',
    [key]: 'http://ann:se/cret@registry',
  });
  expect(config).toBeUndefined();
  expect(notes.at(-1)?.text).toContain(`${key}: address 1 is not`);
  expect(JSON.stringify(notes)).not.toContain('cret');
});

test('an id and its references are looked up in the context of the subject', async () => {
  const { startRegistry, read } = await startWithRegistry([
    { key: framed(70, [2, 0x6b]), value: framed(70, [2, 2, 0]) },
  ]);
  await startRegistry();
  expect((await read()).messages).toMatchObject([
    { key: { text: 'k' }, value: { text: '["GROSS"]' } },
  ]);
});
