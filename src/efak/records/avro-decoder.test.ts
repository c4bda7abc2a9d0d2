import avsc from 'avsc';
import { expect, test } from 'vitest';
import { avroDecoder } from './avro-decoder.ts';

const decode = (schema, bytes, times) =>
  avroDecoder({ type: 'AVRO', text: JSON.stringify(schema), references: new Map() })(bytes, times);
const record = (name, fields) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});

test.each([
  ['date', 20_000, '"2024-10-04"'],
  ['date', -1, '"1969-12-31"'],
  ['time-millis', 45_296_007, '"12:34:56.007"'],
  ['time-micros', 86_400_000_000, '86400000000'],
  ['timestamp-millis', 1_728_043_200_000, '"2024-10-04T12:00:00.000Z"'],
  ['timestamp-micros', -1, '"1969-12-31T23:59:59.999999Z"'],
  ['local-timestamp-nanos', 1_000_000_001, '"1970-01-01T00:00:01.000000001"'],
  ['timestamp-millis', 2 ** 50, `${2 ** 50}`],
])('the %s %i is shown as %s', (logicalType, value, json) => {
  const type = logicalType === 'date' || logicalType === 'time-millis' ? 'int' : 'long';
  const schema = ['null', { type, logicalType }];
  const bytes = avsc.Type.forSchema(schema).toBuffer(value);
  expect(decode(schema, bytes, 'iso')).toBe(json);
  expect(decode(schema, bytes)).toBe(String(value));
});

test('every type reads what another library has written, and no prefix of it does', () => {
  const schema = record('All', {
    ...{
      a: 'boolean',
      b: 'int',
      c: 'float',
      d: 'double',
      e: 'string',
      f: 'bytes',
      next: ['null', 'All'],
    },
    g: { type: 'enum', name: 'E', symbols: ['X', 'Y'] },
    h: { type: 'map', values: { type: 'array', items: 'long' } },
    i: { type: 'fixed', name: 'F', size: 2, logicalType: 'decimal', precision: 4, scale: 2 },
  });
  const value = {
    a: true,
    b: -70,
    c: 0.1,
    d: Number.NaN,
    e: '茶',
    f: Buffer.of(255, 254),
    next: null,
    g: 'Y',
    h: { k: [1, -(2 ** 40)] },
    i: Buffer.of(255, 251),
  };
  const bytes = avsc.Type.forSchema(schema).toBuffer(value);
  expect(JSON.parse(decode(schema, bytes))).toEqual({ ...value, d: 'NaN', f: '//4=', i: -0.05 });
  for (let length = 0; length < bytes.length; length += 1)
    expect(() => decode(schema, bytes.subarray(0, length))).toThrow(RangeError);
});

test('a field may have a Chinese name, and a long keeps its digits', () => {
  const largest = Uint8Array.of(254, ...Array(8).fill(255), 1);
  expect(decode(record('订单', { 编号: 'long' }), largest)).toBe('{"编号":9223372036854775807}');
});
