import { describe, expect, test } from 'vitest';
import {
  Consumed,
  Materialized,
  Produced,
  Serdes,
  StreamsBuilder,
  TimeWindows,
  TopologyTestDriver,
} from '../public-api.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input, type Program, text } from '../testing/text-driver.ts';

const copy: Program = (b) => input(b).to('out');

function driverOf(program: Program, properties = {}) {
  const builder = new StreamsBuilder();
  program(builder);
  const driver = new TopologyTestDriver(builder.build(), properties);
  const send = (key: string, value: string, topic = 'in') =>
    driver.createInputTopic(topic, text.serializer(), text.serializer()).pipeInput(key, value);
  const read = () =>
    driver.createOutputTopic('out', text.deserializer(), text.deserializer()).readValuesToList();
  return { driver, send, read };
}

describe.each(['at_least_once', 'exactly_once_v2'])('with %s', (guarantee) => {
  const properties = { 'processing.guarantee': guarantee };

  test('a missing output topic stops the application, and nothing is committed', async () => {
    const kafka = await StreamsCluster.start({ in: 1 }, { 'auto.create.topics.enable': 'false' });
    await kafka.send([['k', 'v']]);
    const streams = await kafka.running(copy, properties);
    await kafka.pass(70_000);
    expect(streams.state()).toBe('ERROR');
    expect(String(kafka.failures)).toMatch(/topic out.*The topic does not exist/);
    expect(await kafka.committed()).toBe(0);
  });

  test.each([0, 20, 150])('close ends %i ms after the broker is gone', async (afterMs) => {
    const kafka = await StreamsCluster.start();
    const slow: Program = (b) =>
      input(b)
        .peek(() => kafka.delay(10))
        .to('out');
    const streams = await kafka.running(slow, properties);
    await kafka.send(Array.from({ length: 50 }, (_, i) => ['k', `${i}`]));
    await kafka.pass(150);
    await kafka.cluster.crash();
    await kafka.pass(afterMs);
    expect(await kafka.run(Promise.race([streams.close(), kafka.delay(45_000)]))).toBe(true);
    expect([streams.state(), kafka.failures]).toEqual(['NOT_RUNNING', []]);
    expect(kafka.warnings.join()).toContain('drops its uncommitted work');
  });
});

test.each([
  [undefined, 1],
  ['counts', 0],
])('an operator that is added before the store %s gives %i warnings', async (store, count) => {
  const kafka = await StreamsCluster.start();
  for (const isChanged of [false, true, true]) {
    const streams = await kafka.running((b) => {
      const grouped = (isChanged ? input(b).filter(() => true) : input(b)).groupByKey();
      return store === undefined ? grouped.count() : grouped.count(Materialized.as(store));
    });
    await kafka.run(streams.close());
  }
  const warnings = kafka.warnings.filter((each) => each.startsWith('The topology has changed'));
  expect(warnings).toHaveLength(count);
  for (const each of warnings) expect(each).toMatch(/Now unused: app-\S+01-changelog$/);
});

test.each([
  ['wordsinput', 'wordsinput. Did you mean words-input? If not, create them'],
  ['words-outpt', 'words-outpt. Create them'],
])(
  'the missing source %s is compared with the topics that the program does not use',
  async (topic, message) => {
    const kafka = await StreamsCluster.start({ 'words-input': 1, 'words-output': 1 });
    const streams = kafka.instance((b) => b.stream(topic).to('words-output'));
    await expect(kafka.run(streams.start())).rejects.toThrow(message);
  },
);

test.each([
  ['wordcounts', ['The output topic wordcounts does not exist. Did you mean word-counts?']],
  ['word-counts', []],
  ['totals', []],
])('the sink %s is compared with the existing topics', async (topic, warnings) => {
  const kafka = await StreamsCluster.start({ in: 1, 'word-counts': 1 });
  await kafka.running((b) => input(b).to(topic));
  expect(kafka.warnings).toEqual(warnings);
});

describe('64-bit ids in JSON', () => {
  const join = (json: typeof text, id: bigint) => {
    const { driver, send, read } = driverOf((b) =>
      b
        .table('in', Consumed.with(text, json))
        .join(
          b.table('farms', Consumed.with(Serdes.BigInt(), text)),
          (lot) => lot.farm,
          (_, farm) => farm,
        )
        .toStream()
        .to('out', Produced.with(text, text)),
    );
    driver
      .createInputTopic('farms', Serdes.BigInt().serializer(), text.serializer())
      .pipeInput(id, '茶园');
    send('a', `{"farm":${id}}`);
    return read();
  };

  test.each([
    7n,
    9007199254740993n,
    9007199254740998n,
    1234567890123456800n,
    -1234567890123456800n,
  ])('%s joins as a named bigint', (id) =>
    expect(join(Serdes.JSON({ bigints: ['farm'] }), id)).toEqual(['茶园']),
  );

  test('an id that is read as a number is refused with the remedy', () => {
    expect(() => join(Serdes.JSON(), 1234567890123456800n)).toThrow('Serdes.JSON({ bigints:');
  });

  test('only integers of the named fields change', () => {
    const json = Serdes.JSON({ bigints: ['id'] });
    const bytes = text
      .serializer()
      .serialize('', '{"id":[1,null,"2",2.5,{"n":3}],"a":[{"id":4,"n":5}]}');
    const value = json.deserializer().deserialize('', bytes);
    expect(value).toEqual({ id: [1n, null, '2', 2.5, { n: 3 }], a: [{ id: 4n, n: 5 }] });
    expect(json.serializer().serialize('', value)).toEqual(bytes);
  });
});

test.each(['', 'org.apache.kafka.streams.errors.'])('a handler is named by %s text', (prefix) => {
  const { send, read } = driverOf(
    (b) => b.stream('in', Consumed.with(text, Serdes.JSON())).to('out'),
    {
      'default.key.serde': text,
      'default.value.serde': Serdes.JSON(),
      'default.deserialization.exception.handler': `${prefix}LogAndContinueExceptionHandler`,
    },
  );
  send('k', '{');
  send('k', '1');
  expect(read()).toEqual(['1']);
});

const read = (b: StreamsBuilder) => b.stream('in', Consumed.with(text, text));
const json = Produced.with(text, Serdes.JSON());

test.each<[RegExp, Program]>([
  [/source \S+ of \[in\].*Consumed.with/, (b) => b.stream('in').to('out')],
  [
    /the topic out.*Produced.with/,
    (b) =>
      read(b)
        .mapValues((v) => v)
        .to('out'),
  ],
  [
    /repartition topic.*Grouped/,
    (b) =>
      read(b)
        .groupBy((_, v) => v)
        .count(),
  ],
  [
    /the store \S+, .*Materialized.with/,
    (b) =>
      read(b)
        .groupByKey()
        .aggregate(
          () => '',
          () => '',
        ),
  ],
  [
    /Await it/,
    (b) =>
      read(b)
        .mapValues(() => ({ p: Promise.resolve() }))
        .to('out', json),
  ],
  [
    /Map a windowed key/,
    (b) =>
      read(b)
        .groupByKey()
        .windowedBy(TimeWindows.ofSizeWithNoGrace(10))
        .count()
        .toStream()
        .to('out', json),
  ],
])('an error about serdes says %s', (message, program) => {
  expect(() => driverOf(program).send('k', 'v')).toThrow(message);
});
