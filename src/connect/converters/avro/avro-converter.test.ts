import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';
import { afterAll, expect, test } from 'vitest';
import { freePort } from '../../../base/host/nodejs/free-port.ts';
import { startKafka } from '../../../kafka/embedded/start-kafka.ts';
import { localClientPorts } from '../../../testing/local-node.ts';
import { Config } from '../../api/config-def.ts';
import { RetriableError } from '../../api/errors.ts';
import { valueText } from '../../data/value-text.ts';
import { jsonConverter } from '../json/json-converter.ts';
import { avroConverter } from './avro-converter.ts';

const kafka = await startKafka({ schemaRegistry: true });
afterAll(kafka.stop);
const host = kafka.schemaRegistryUrl;
const client = new SchemaRegistry({ host });
const json = jsonConverter.createForHeaders(new Config(jsonConverter.configDef, {}));

const converter = async (settings = {}, isKey = false) =>
  avroConverter.create(
    new Config(avroConverter.configDef, { 'schema.registry.url': host, ...settings }),
    isKey,
    localClientPorts(),
  );
const data = (schema, payload) =>
  json.toConnectHeader(Buffer.from(JSON.stringify({ schema, payload })));
const write = async (topic, { schema, value }, settings?) =>
  Buffer.from(await (await converter(settings)).fromConnectData(topic, schema, value));
const read = async (bytes) => (await converter()).toConnectData('t', bytes);
const latest = async (subject) =>
  (await fetch(`${host}/subjects/${subject}/versions/latest/schema`)).json();
const register = (subject, schema) =>
  client.register({ type: 'AVRO', schema: JSON.stringify(schema) }, { subject });
const causeOf = (work) =>
  work.then(expect.unreachable, (error) => `${error.name}: ${error.cause.message}`);

const id = { field: 'id', type: 'int32' };
const account = (...fields) => ({ type: 'struct', name: 'accounts', fields });

test('a source registers the schema of Confluent’s quickstart, and another client decodes the record', async () => {
  const name = { field: 'name', type: 'string', optional: true };
  const bytes = await write('accounts', data(account(id, name), { id: 1, name: '绿茶' }));
  expect({ ...(await client.decode(bytes)) }).toEqual({ id: 1, name: '绿茶' });
  expect(await latest('accounts-value')).toEqual({
    type: 'record',
    name: 'accounts',
    fields: [
      { name: 'id', type: 'int' },
      { name: 'name', type: ['null', 'string'], default: null },
    ],
    'connect.name': 'accounts',
  });
});

test('every type of Connect comes back with its schema', async () => {
  const logical = (type, name) => ({
    type,
    name: `org.apache.kafka.connect.data.${name}`,
    version: 1,
  });
  const place = { type: 'struct', name: 'shop.Place', fields: [id] };
  const fields = {
    tiny: [{ type: 'int8', default: 3 }, -128],
    long: [{ type: 'int64' }, -(2 ** 53) + 1],
    float: [{ type: 'float', optional: true, default: 1.5 }, 0.1],
    double: [{ type: 'double' }, 0.1],
    flag: [{ type: 'boolean', optional: true }, null],
    bytes: [{ type: 'bytes', default: '/wA=' }, 'AQID'],
    sum: [{ ...logical('bytes', 'Decimal'), parameters: { scale: '2' } }, '/y4='],
    day: [logical('int32', 'Date'), 20087],
    clock: [logical('int32', 'Time'), 1000],
    at: [logical('int64', 'Timestamp'), 1735567509045],
    tags: [{ type: 'array', items: { type: 'string' } }, ['a', 'b']],
    counts: [{ type: 'map', keys: { type: 'string' }, values: { type: 'int16' } }, { a: 1 }],
    names: [{ type: 'map', keys: { type: 'int32' }, values: { type: 'string' } }, [[1, 'a']]],
    from: [place, { id: 1 }],
    to: [{ ...place, optional: true }, { id: 2 }],
    unnamed: [{ type: 'struct', fields: [] }, {}],
  };
  const entries = Object.entries(fields);
  const written = data(
    {
      type: 'struct',
      version: 2,
      fields: entries.map(([field, [schema]]) => ({ ...schema, field })),
    },
    Object.fromEntries(entries.map(([field, [, value]]) => [field, value])),
  );
  const text = ({ schema, value }) => Buffer.from(json.fromConnectHeader(schema, value)).toString();
  expect(text(await read(await write('all', written)))).toBe(text(written));
});

test('a sink reads the enums and unions of another client', async () => {
  const { id } = await register('foreign', {
    type: 'record',
    name: 'Order',
    fields: [
      { name: 'size', type: { type: 'enum', name: 'Size', symbols: ['S', 'L'] } },
      { name: 'code', type: ['null', 'int', 'string'] },
    ],
  });
  const { schema, value } = await read(await client.encode(id, { size: 'L', code: 'x' }));
  expect(valueText(schema, value)).toBe('Struct{size=L,code=Struct{string=x}}');
});

test('without auto.register.schemas, a source needs its own schema or uses the latest', async () => {
  const settings = { 'auto.register.schemas': 'false' };
  const row = data(account(id), { id: 7 });
  const fields = [
    { name: 'city', type: 'string', default: 'Bonn' },
    { name: 'id', type: 'long' },
  ];
  await register('given-value', { type: 'record', name: 'Account', fields });
  expect(await causeOf(write('given', row, settings))).toMatch(
    /^DataError: Schema not found.*40403/,
  );
  const bytes = await write('given', row, { ...settings, 'use.latest.version': 'true' });
  expect({ ...(await client.decode(bytes)) }).toEqual({ city: 'Bonn', id: 7 });
});

test('bad records are errors of their own, and a registry that is down is retried', async () => {
  const bytes = await write('strict', data(account(id), { id: 7 }));
  const changed = data(account({ ...id, type: 'string' }), { id: '7' });
  expect(await causeOf(write('strict', changed))).toMatch(/^DataError: .*incompatible.*409/s);
  expect(await causeOf(read(Buffer.from('{"id":7}')))).toBe('DataError: Unknown magic byte!');
  expect(await causeOf(read(bytes.subarray(0, 5)))).toBe('DataError: truncated data');
  expect(await causeOf(read(Buffer.from([0, 0, 0, 9, 9, 2])))).toMatch(/^DataError: .*40403/);
  const down = { 'schema.registry.url': `http://127.0.0.1:${await freePort()}` };
  await expect(write('strict', changed, down)).rejects.toThrow(RetriableError);
  await expect(converter({ 'schema.registry.url': 'localhost:8081' })).rejects.toThrow(
    'Expected an address',
  );
});

test('scrub.invalid.names makes a column’s name fit for Avro', async () => {
  const row = data(account({ field: '1st-id', type: 'int32' }), { '1st-id': 7 });
  const bytes = await write('scrubbed', row, { 'scrub.invalid.names': 'true' });
  expect({ ...(await client.decode(bytes)) }).toEqual({ x1st_id: 7 });
});

test('an unsupported setting is refused only for data that it would change', async () => {
  const settings = { 'ignore.default.for.nullables': 'true' };
  const bytes = await write('plain', data(account(id), { id: 1 }), settings);
  const sink = await converter({ ...settings, 'use.schema.id': '1' });
  expect((await sink.toConnectData('t', bytes)).value.get('id')).toBe(1);

  const nullable = data(account({ ...id, optional: true, default: 7 }), { id: 1 });
  const refusal = { name: 'SettingError' };
  await expect(write('nullable', nullable, settings)).rejects.toMatchObject(refusal);
  await expect(write('nullable', nullable, { 'use.schema.id': '1' })).rejects.toMatchObject(
    refusal,
  );
  await expect(sink.toConnectData('t', await write('nullable', nullable))).rejects.toMatchObject(
    refusal,
  );
});
