import { describe, expect, test, vi } from 'vitest';
import { Consumed, Grouped, Headers, KeyValue, Record, Serdes, Stores } from '../public-api.ts';
import { givenWarnings } from '../records/warn-once.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input, processor, TextDriver, text } from '../testing/text-driver.ts';

const json = Serdes.JSON<unknown>();

describe('headers', () => {
  const tag = (name: string) =>
    processor((record, context) => {
      record.headers().add(name, record.key());
      context.forward(record);
    });
  const names = (driver: TextDriver) =>
    driver.records().map((record) => [...record.headers()].map(({ key }) => key).join());

  test('a change reaches no other record, branch or topology', () => {
    const driver = new TextDriver((b) => {
      const words = input(b).flatMapValues((line) => line.split(' '));
      words.process(tag('x')).to('out');
      words.process(tag('y')).to('out');
    });
    expect(names(driver.pipe(['k', 'a b'], ['k', 'c']))).toEqual(['x', 'y', 'x', 'y', 'x', 'y']);
    expect(names(new TextDriver((b) => input(b).to('out')).pipe(['k', 'a']))).toEqual(['']);
  });

  test('serdes change only the headers of their own record', () => {
    const tagging = Serdes.serdeFrom<string>(
      {
        serialize: (_topic, _data, headers) => {
          headers?.add('written', null);
          return null;
        },
      },
      { deserialize: (_topic, _data, headers) => String(headers?.add('read', null)) },
    );
    const driver = new TextDriver((b) => {
      const stream = b.stream('in', Consumed.with(text, tagging));
      stream.to('out');
      stream.to('out');
    });
    expect(names(driver.pipe(['k', 'a'], ['k', 'b']))).toEqual(Array(4).fill('read,written'));
  });

  test('a record copies the headers that it is made from', () => {
    const headers = new Headers().add('a', '1');
    const record = new Record('k', 'v', 0, headers);
    headers.remove('a');
    record.withValue('w').headers().add('b', '2');
    expect([...record.headers()].map(({ key }) => key)).toEqual(['a']);
  });
});

test('a store keeps its bytes when the program changes an array', () => {
  const store = new TextDriver((b) => {
    b.addStateStore(
      Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore('s'), text, Serdes.ByteArray()),
    );
    input(b).process(
      processor(() => {}),
      's',
    );
  }).getKeyValueStore<string, Uint8Array>('s')!;
  const bytes = Uint8Array.of(1);
  store.put('k', bytes);
  bytes.fill(2);
  store.get('k')!.fill(3);
  expect(store.get('k')).toEqual(Uint8Array.of(1));
});

describe('an extracted timestamp', () => {
  const extracted = (time: unknown) =>
    new TextDriver((b) => input(b).to('out'), {
      'default.timestamp.extractor': () => time as number,
    })
      .pipe(['k', 'v'])
      .records()[0]
      ?.timestamp();
  test.each([new Date(5), 5.5, 5n, '5'])('%s is converted', (time) =>
    expect(extracted(time)).toBe(5),
  );
  test.each([undefined, null, Number.NaN, new Date('no')])('%s skips the record', (time) => {
    expect(extracted(time)).toBeUndefined();
  });
  test('that skips a record gives a warning with that record’s offset', async () => {
    const cluster = await StreamsCluster.start();
    await cluster.send(['-1', '5', 'none', '6'].map((value) => ['k', value]));
    const streams = await cluster.running((b) => input(b).to('out'), {
      'default.timestamp.extractor': ({ value }) => Number(value),
    });
    await cluster.cluster.until(() => cluster.warnings.length === 2);
    expect(cluster.warnings).toEqual([
      'Skipping record due to negative extracted timestamp -1. topic=[in] partition=[0] offset=[0]',
      'Skipping record due to invalid extracted timestamp NaN. topic=[in] partition=[0] offset=[2]',
    ]);
    await cluster.run(streams.close());
  });
  test('is refused as other text', () => {
    expect(() => extracted('5 May')).toThrow('The TimestampExtractor: expected milliseconds');
  });
  test('is not extracted again from a repartition topic', () => {
    const driver = new TextDriver(
      (b) =>
        input(b)
          .mapValues(() => '9')
          .repartition()
          .to('out'),
      { 'default.timestamp.extractor': ({ value }) => Number(value) },
    );
    expect(driver.pipe(['k', '5']).records()[0]?.timestamp()).toBe(5);
  });
});

test('built-in functions get the value, and bound ones the key too', () => {
  const both = (key: string, value: string) => key + value;
  const driver = new TextDriver((b) => {
    for (const mapper of [
      JSON.parse,
      JSON.stringify,
      Number.parseInt,
      Buffer.from,
      both.bind(null),
    ]) {
      input(b).mapValues<unknown>(mapper).mapValues(String).to('out');
    }
  });
  expect(driver.pipe(['7', '10']).read()).toEqual(['7=10', '7="10"', '7=10', '7=10', '7=710']);
});

describe('a parameter with a default', () => {
  type Mapper = (...values: string[]) => unknown;
  const mapping = (mapper: Mapper): TextDriver =>
    new TextDriver((b) => input(b).mapValues(mapper).mapValues(String).to('out'));

  test.each<Mapper>([
    (_key, coupon = 'none') => coupon,
    async (_key = ')', coupon = '') => coupon,
    function label([first, second], coupon = '') {
      return `${first}${second}${coupon}`;
    },
    new Function('key = /[(]/', 'coupon = ""', 'return coupon'),
    new Function('key = /["]/', 'coupon = "none"', 'return coupon'),
    new Function('return { [String(1)](key, coupon = "") { return coupon; } }[1]')(),
  ])('is refused where it hides whether the key comes first: %s', (mapper) => {
    expect(() => mapping(mapper)).toThrow('could be the key or the value');
  });

  test.each<Mapper>([
    (value = 'a, b') => value,
    (value = ['a', 'b'].join(',')) => value,
    (value, ..._rest) => value,
    ([first, second = '']) => first + second,
    (_key, value, _unused = '') => value,
    new Function('return value => Math.max(value, 1)')(),
    new Function('value /* , other = 1 */,', 'return value'),
    new Function('value = /a,b/', 'return value'),
    new Function('value = (a, b) => `\x24{a, `,`}`', 'return value'),
    new Function('return { [String(1, 2)](value) { return value; } }[1]')(),
  ])('is accepted elsewhere: %s', (mapper) => {
    expect(mapping(mapper).pipe(['7', '10']).read()).toEqual(['7=10']);
  });

  test('is refused as the third one of a joiner', () => {
    const joiner = (_key: string, value: string, other = 'none'): string => value + other;
    expect(() => new TextDriver((b) => input(b).leftJoin(b.table('other'), joiner))).toThrow(
      'The joiner of leftJoin has a parameter with a default',
    );
  });
});

describe('Serdes.JSON', () => {
  const read = (data: string) =>
    json.deserializer().deserialize('', new TextEncoder().encode(data));
  const write = (data: unknown) => new TextDecoder().decode(json.serializer().serialize('', data)!);
  test.each([
    '{"id":1234567890123456789}',
    '-9007199254740993',
    '[0.12345678901234566,9007199254740993,"bigint0:1","\\" 9007199254740993"]',
  ])('keeps %s', (data) => expect(write(read(data))).toBe(data));
  test('reads a number that it has written as a number', () =>
    expect(read(write(1e20))).toBe(1e20));
  test.each([new Set([1]), new Map(), Promise.resolve(), Uint8Array.of(1)])(
    'refuses %s',
    (lost) => {
      expect(() => write([{ lost }])).toThrow(/cannot serialize .* in the field "lost"/);
    },
  );
});

test("Serdes.BigInt has the range of Java's Long", () => {
  const write = (value: bigint) => Serdes.BigInt().serializer().serialize('', value);
  expect(write(-5n)).toEqual(Serdes.Long().serializer().serialize('', -5));
  expect(
    Serdes.BigInt()
      .deserializer()
      .deserialize('', write(2n ** 63n - 1n)),
  ).toBe(2n ** 63n - 1n);
  expect(() => write(2n ** 63n)).toThrow('Serdes.BigInt() takes');
});

test('object keys with equal bytes are one group', () => {
  const driver = new TextDriver((b) =>
    input(b)
      .toTable()
      .groupBy((key, value) => KeyValue.pair({ key }, value), Grouped.with(json, text))
      .count()
      .toStream()
      .mapValues(String)
      .to('out'),
  ).pipe(['k', 'a'], ['k', 'b']);
  const output = driver.createOutputTopic('out', json.deserializer(), text.deserializer());
  expect(output.getQueueSize()).toBe(2);
  expect([...output.readKeyValuesToMap()]).toEqual([[{ key: 'k' }, '1']]);
});

test('callbacks work with and without the key', () => {
  const settings = { 'commit.interval.ms': '5', 'processing.guarantee': String('at_least_once') };
  const driver = new TextDriver((b) => {
    const lengths = input(b).mapValues((value) => value.length);
    lengths
      .mapValues((key, value) => key.repeat(value))
      .flatMapValues((key, value) => [key.length + value.length])
      .leftJoin(
        b.table<string, string>('t'),
        (key, value, other) => key + value.toFixed(1) + other?.length,
      )
      .toTable()
      .toStream()
      .filter((_key, value) => value !== null)
      .mapValues((value) => value.toUpperCase())
      .to('out');
  }, settings);
  expect(driver.pipe(['k', 'x', 0, 't'], ['k', 'ab']).read()).toEqual(['k=K3.01']);
});

/** Returns the warnings that Node gets during `work`. */
function warningsOf(work: () => unknown): string {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  try {
    work();
    return warn.mock.calls.join();
  } finally {
    warn.mockRestore();
  }
}

describe('Serdes.JSON changes no value', () => {
  class Recent extends Map {
    max = 3;
  }
  const read = (source, serde = json) => serde.deserializer().deserialize('', Buffer.from(source));

  test.each([
    [Number.NaN, 'NaN'],
    [-1 / 0, '-Infinity'],
    [new Date('soon'), 'Invalid Date'],
    [new Recent([['a', 1]]), 'Recent'],
    [new Blob(['a']), 'Blob'],
  ])('refuses to write %s', (mean, name) => {
    for (const data of [{ mean }, [{ id: 1n, mean }]])
      expect(() => json.serializer().serialize('', data)).toThrow(RegExp(`${name}.* field "mean"`));
  });

  test.each(['1e999', '-1E+400', '1e-999', '12345678901234567890.55', '0.1234567890123456789'])(
    'refuses to change %s, unless it may round',
    (number) => {
      expect(() => read(`{"a":${number}}`)).toThrow(`${number} in the field "a"`);
      expect(read(number, Serdes.JSON({ largeIntegers: 'number' }))).toBe(Number(number));
    },
  );

  test.each([
    '0.30000000000000004',
    '0.10000000000000001',
    '1.7976931348623157E308',
    '1.9999999999999998E23',
    '19.990000000000000000',
    '0.000000000000000000',
  ])('reads the double %s', (number) => {
    expect(read(`[${number}]`)).toEqual([Number(number)]);
  });

  test('warns once of a large integer, and names the option that rounds it', () => {
    const source = '{"ns":1700000000123456789}';
    const rounding = Serdes.JSON({ largeIntegers: 'number' });
    givenWarnings.clear();
    expect(warningsOf(() => read(source, rounding))).toBe('');
    expect(warningsOf(() => read(source))).toContain("largeIntegers: 'number'");
    expect(warningsOf(() => read(source))).toBe('');
  });
});

test('peek and foreach may be asynchronous in a synchronous test', () => {
  const driver = new TextDriver((b) => {
    input(b).foreach(() => Promise.resolve());
    input(b)
      .peek(() => Promise.resolve())
      .to('out');
  });
  expect(driver.pipe(['k', 'a'], ['k', 'b']).read()).toEqual(['k=a', 'k=b']);
});

test('an input topic takes a start time of digits, and warns about other text', () => {
  const driver = new TextDriver((b) => input(b).to('out'));
  const pipeFrom = (start: string) =>
    driver
      .createInputTopic('in', text.serializer(), text.serializer(), start as never)
      .pipeInput('k', 'v');
  expect(warningsOf(() => pipeFrom('1000'))).toBe('');
  expect(warningsOf(() => pipeFrom('2024-01-01'))).toContain('ignores the start time');
  expect(driver.records().map((record) => record.timestamp())).toEqual([1000, 0]);
});
