import { expect, test } from 'vitest';
import {
  Consumed,
  Grouped,
  Joined,
  JoinWindows,
  type KeyValue,
  Materialized,
  Produced,
  Serdes,
  SessionWindows,
  Stores,
  StreamJoined,
  StreamsBuilder,
  TestRecord,
  TimeWindows,
  Topology,
  type Windowed,
} from '../public-api.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input, type Program, TextDriver, text, topologyOf } from '../testing/text-driver.ts';

const described = (program: Program) => topologyOf(program).describe().toString();

test.each<[string, Program | Topology]>([
  [
    'Consumed.with(extractor)',
    (b) =>
      b
        .stream(
          'in',
          Consumed.with(() => 7),
        )
        .to('out'),
  ],
  [
    'Consumed.with(null, serde, extractor, reset)',
    (b) =>
      b
        .stream(
          'in',
          Consumed.with(null, text, () => 7, 'latest'),
        )
        .to('out'),
  ],
  [
    'addSource(extractor, …)',
    new Topology().addSource(() => 7, 's', /i./).addSink('o', 'out', 's'),
  ],
  [
    'addSource(reset, name, extractor, …)',
    new Topology()
      .addSource(Topology.AutoOffsetReset.LATEST, 's', () => 7, null, text.deserializer(), 'in')
      .addSink('o', 'out', 's'),
  ],
])('%s sets the timestamp', (_name, program) => {
  expect(new TextDriver(program).pipe(['k', 'v']).records()[0]?.timestamp()).toBe(7);
});

test('null in place of a key serde does not shift the value serde', () => {
  const json = Serdes.JSON();
  const topology = new Topology()
    .addSource('s', null, json.deserializer(), 'in')
    .addSink('o', 'out', null, json.serializer(), 's');
  expect(new TextDriver(topology).pipe(['k', '[ 1 ]']).read()).toEqual(['k=[1]']);
});

test('a table without Consumed reads with the serdes of its store', () => {
  const driver = new TextDriver((b) =>
    b.table('in', Materialized.with(text, Serdes.JSON())).toStream().to('out'),
  );
  expect(driver.pipe(['k', '[ 1 ]']).read()).toEqual(['k=[1]']);
});

test('Joined.with and Grouped.with name the repartition topic', () => {
  const description = described((b) =>
    input(b)
      .selectKey((_key, value) => value)
      .join(b.table<string, string>('t'), (value) => value, Joined.with(text, text, text, 'side'))
      .groupBy((key) => key, Grouped.with('group', text, text))
      .count(),
  );
  expect(description).toContain('topic: side-repartition');
  expect(description).toContain('topic: group-repartition');
});

test('StreamJoined.with takes stores that fit the window', () => {
  const join =
    (sizeMs: number): Program =>
    (b) => {
      const store = (name: string) => Stores.inMemoryWindowStore(name, sizeMs, sizeMs, true);
      input(b).join(
        input(b, 'other'),
        (value) => value,
        JoinWindows.ofTimeDifferenceWithNoGrace(5),
        StreamJoined.with(store('mine'), store('yours')),
      );
    };
  expect(described(join(10))).toContain('stores: [yours]');
  expect(() => described(join(9))).toThrow('Window settings mismatch');
});

test('Produced.with takes a partitioner', async () => {
  const kafka = await StreamsCluster.start({ in: 1, out: 4 });
  await kafka.send([
    ['a', '1'],
    ['b', '2'],
    ['c', '3'],
  ]);
  await kafka.running((b) =>
    input(b).to(
      'out',
      Produced.with(text, text, () => 3),
    ),
  );
  await kafka.pass(1000);
  const [end] = await kafka.run(
    kafka.admin.listOffsets([{ topic: 'out', partition: 3, timestamp: -1 }]),
  );
  expect(end?.offset).toBe(3);
});

test('window and session stores take ranges of keys, dates, and both directions', () => {
  const driver = new TextDriver((b) => {
    const groups = input(b).groupByKey();
    groups.windowedBy(TimeWindows.ofSizeAndGrace(10, 100)).count(Materialized.as('w'));
    groups.windowedBy(SessionWindows.ofInactivityGapAndGrace(1, 100)).count(Materialized.as('s'));
  }).pipe(['a', '', 0], ['b', '', 10], ['c', '', 20], ['b', '', 30]);
  const shown = (entries: Iterable<KeyValue<Windowed<unknown>, unknown>>) =>
    [...entries].map(({ key }) => `${key.key()}${key.window().start()}`).join();
  const windows = driver.getWindowStore('w')!;
  expect(shown(windows.fetch('b', 'c', new Date(0), new Date(20)))).toBe('b10,c20');
  expect(shown(windows.backwardFetch(null, 'b', 0, Number.POSITIVE_INFINITY))).toBe('b30,b10,a0');
  expect(shown(windows.backwardAll())).toBe('b30,c20,b10,a0');
  expect(windows.fetch('b', new Date(10))).toBe(1);
  const sessions = driver.getSessionStore('s')!;
  expect(shown(sessions.fetch('a', 'b'))).toBe('a0,b10,b30');
  expect(shown(sessions.backwardFindSessions('b', null, 15, 30))).toBe('b30,c20');
  expect(shown(sessions.findSessions(10, 20))).toBe('b10,c20');
  expect(sessions.fetchSession('c', 20, 20)).toBe(1);
});

test('test topics take start times and steps', () => {
  const driver = new TextDriver((b) => input(b).to('out'));
  const topic = driver.createInputTopic('in', text.serializer(), text.serializer(), new Date(5), 2);
  topic.pipeValueList(['a', 'b']);
  topic.pipeValueList(['c', 'd'], 20, 10);
  topic.pipeInput(new TestRecord('k', 'v', new Date(40)));
  expect(driver.records().map((record) => record.timestamp())).toEqual([5, 7, 20, 30, 40]);
});

test('an unknown setting warns with the nearest name', async () => {
  const kafka = await StreamsCluster.start({});
  kafka.instance(input, {
    'processing.gaurantee': '',
    commitIntervalMs: 1,
    'producer.lingr.ms': 1,
    'consumer.max.poll.records': 1,
    'topic.segment.ms': 1,
    colour: 1,
  });
  expect(kafka.warnings.map((line) => /mean '(.*)'/.exec(line)?.[1])).toEqual([
    'processing.guarantee',
    'commit.interval.ms',
    'producer.linger.ms',
    undefined,
  ]);
});

test('a second build keeps what was added by hand only with reusesTopology', () => {
  const buildTwice = (options?) => {
    const builder = new StreamsBuilder(options);
    const stream = builder.stream('in', Consumed.as('source'));
    const first = builder.build().addSink('by-hand', 'copy', 'source');
    stream.to('out');
    return [first, builder.build()];
  };
  const [first, second] = buildTwice({ reusesTopology: true });
  expect(second).toBe(first);
  expect(String(second.describe())).toMatch(/topic: out.*topic: copy|topic: copy.*topic: out/s);

  const [old, fresh] = buildTwice();
  expect(String(old.describe())).not.toContain('topic: out');
  expect(String(fresh.addSink('by-hand', 'other', 'source').describe())).not.toContain('copy');
});
