import { expect, test } from 'vitest';
import { compileSchema } from './compile-schema.ts';

/** The bytes are written from the specifications, not by the libraries that decode them. */
const bytesOf = (hex: string) => new Uint8Array(Buffer.from(hex.replaceAll(' ', ''), 'hex'));

function avro(schema: unknown, references: Readonly<Record<string, object>> = {}) {
  const texts = Object.entries(references).map(
    ([name, each]) => [name, JSON.stringify(each)] as const,
  );
  return compileSchema({ type: 'AVRO', text: JSON.stringify(schema), references: new Map(texts) });
}

test.each([
  ['long', '82 80 80 80 80 80 80 20', '9007199254740993'],
  [{ type: 'long', logicalType: 'timestamp-nanos' }, '82 80 80 80 80 80 80 20', '9007199254740993'],
  [{ type: 'bytes', logicalType: 'decimal', precision: 9, scale: 3 }, '02 fb', '-0.005'],
  [
    ['null', { type: 'fixed', name: 'F', size: 2, logicalType: 'decimal', precision: 4 }],
    '02 01 00',
    '256',
  ],
  ['bytes', '04 ff 00', '"/wA="'],
  ['float', 'cd cc cc 3d', '0.1'],
  ['float', '00 00 c0 7f', '"NaN"'],
  [['null', 'int', 'long'], '04 06', '3'],
  [{ type: 'array', items: ['null', 'string'] }, '03 08 02 02 61 00 00', '["a",null]'],
  [{ type: 'map', values: 'long' }, '02 02 61 02 00', '{"a":1}'],
  [
    {
      type: 'record',
      name: 'Node',
      fields: [{ name: 'next', type: ['Node', 'null'], default: null }],
    },
    '00 02',
    '{"next":{"next":null}}',
  ],
])('Avro %j', async (schema, hex, json) => {
  expect((await avro(schema))(bytesOf(hex))).toBe(json);
});

test('Avro finds the types that a schema refers to', async () => {
  const size = { type: 'enum', name: 'Size', namespace: 'shop', symbols: ['SMALL', 'LARGE'] };
  const decode = await avro({ type: 'array', items: 'shop.Size' }, { 'shop.Size': size });
  expect(decode(bytesOf('02 02 00'))).toBe('["LARGE"]');
});

test('Avro refuses a record that is cut, too long, or announces a billion items', async () => {
  const decode = await avro({ type: 'array', items: 'double' });
  expect(() => decode(bytesOf('80 a8 d6 b9 07'))).toThrow('longer than the record');
  expect(() => decode(bytesOf('02 00 00'))).toThrow('truncated');
  expect(() => decode(bytesOf('00 00'))).toThrow('trailing');
});

test('Protobuf follows the indexes, imports and well-known types', async () => {
  const money = 'syntax = "proto3"; package shop; message Money { sint64 cents = 1; }';
  const text = `syntax = "proto3"; package shop;
    import "money.proto"; import "google/protobuf/timestamp.proto";
    enum Size { SMALL = 0; LARGE = 1; }
    message Order { uint64 order_id = 1; Size size = 2; }
    message Bill { enum Kind { CASH = 0; } message Line { Money price = 1; google.protobuf.Timestamp at = 2; } }`;
  const decode = await compileSchema({
    type: 'PROTOBUF',
    text,
    references: new Map([['money.proto', money]]),
  });
  expect(decode(bytesOf('00 08 ff ff ff ff ff ff ff ff ff 01'))).toBe(
    '{"order_id":18446744073709551615,"size":"SMALL"}',
  );
  expect(decode(bytesOf('04 02 00 0a 02 08 03 12 02 08 05'))).toBe(
    '{"price":{"cents":-2},"at":{"seconds":5,"nanos":0}}',
  );
  // Without indexes, as kafkajs writes it.
  expect(decode(bytesOf('08 07 10 01'))).toBe('{"order_id":7,"size":"LARGE"}');
  expect(() => decode(bytesOf('00 08'))).toThrow('out of range');
});

test.each([
  ['google/type/date', 'google.type.Date', '0a 03 08 e8 0f', '{"year":2024,"month":0,"day":0}'],
  [
    'google/type/color',
    'google.type.Color',
    '0a 05 0d cd cc cc 3d',
    '{"red":0.1,"green":0,"blue":0,"alpha":null}',
  ],
  [
    'confluent/type/decimal',
    'confluent.type.Decimal',
    '0a 06 0a 02 30 39 18 02',
    '{"value":"MDk=","precision":0,"scale":2}',
  ],
  ['confluent/meta', 'repeated float', '0a 04 cd cc cc 3d', '[0.1]'],
  ['google/protobuf/descriptor', 'google.protobuf.FieldOptions.CType', '08 01', '"CORD"'],
  [
    'google/protobuf/source_context',
    'google.protobuf.SourceContext',
    '0a 03 0a 01 61',
    '{"file_name":"a"}',
  ],
  ['google/protobuf/type', 'google.protobuf.Field.Kind', '08 09', '"TYPE_STRING"'],
  ['google/protobuf/api', 'google.protobuf.Mixin', '0a 03 12 01 61', '{"name":"","root":"a"}'],
])('Protobuf knows %s.proto without a reference', async (file, type, hex, json) => {
  const text = `syntax = "proto3"; import "${file}.proto"; message M { ${type} x = 1; }`;
  const decode = await compileSchema({ type: 'PROTOBUF', text, references: new Map() });
  expect(decode(bytesOf(`00 ${hex}`))).toBe(`{"x":${json}}`);
});

test('Protobuf takes well-known files that import each other', async () => {
  const imports = ['any', 'api', 'type', 'source_context', 'descriptor'].map(
    (name) => `import "google/protobuf/${name}.proto";`,
  );
  const text = `syntax = "proto3"; ${imports.join(' ')} message M { google.protobuf.Api x = 1; }`;
  const decode = await compileSchema({ type: 'PROTOBUF', text, references: new Map() });
  expect(JSON.parse(decode(bytesOf('00 0a 05 2a 03 0a 01 61')))).toMatchObject({
    x: { source_context: { file_name: 'a' } },
  });
});
