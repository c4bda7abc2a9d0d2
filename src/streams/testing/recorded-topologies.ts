import { Branched } from '../dsl/api.ts';
import { Joined, StreamJoined, TableJoined } from '../dsl/join-settings.ts';
import {
  Consumed,
  Grouped,
  Materialized,
  Named,
  Produced,
  Repartitioned,
} from '../dsl/settings.ts';
import { StreamsBuilder } from '../dsl/streams-builder.ts';
import { BufferConfig, Suppressed } from '../dsl/suppressed.ts';
import {
  EmitStrategy,
  JoinWindows,
  SessionWindows,
  SlidingWindows,
  TimeWindows,
} from '../dsl/windows.ts';
import { KeyValue, Record } from '../records/record.ts';
import { Serdes } from '../records/serdes.ts';
import { WindowedSerdes } from '../records/windowed-serdes.ts';
import type { KeyValueStore } from '../state/key-value-store.ts';
import { Stores } from '../state/stores.ts';
import type {
  FixedKeyProcessor,
  FixedKeyProcessorContext,
  FixedKeyRecord,
} from '../topology/fixed-key.ts';
import { type Processor, type ProcessorContext, PunctuationType } from '../topology/processor.ts';
import { Topology } from '../topology/topology.ts';
import { tablePrograms } from './recorded-tables.ts';
import { globalStorePrograms, storeTopologies } from './store-processors.ts';

/**
 * The topologies of `bench/kafka-streams`, with the same names. The results of Java are recorded,
 * and ours must be the same.
 */
const text = Serdes.String();
const long = Serdes.Long();
const counts = Produced.with(text, long);

type Program = (builder: StreamsBuilder) => void;
const lines = (builder: StreamsBuilder) => builder.stream<string, string>('in');
const words = (value: string) => value.split(' ');

const stateless: { readonly [name: string]: Program } = {
  chain: (b) =>
    lines(b)
      .filter((_k, v) => v !== null)
      .filterNot((_k, v) => v === 'three')
      .mapValues((v) => v.toUpperCase())
      .mapValues((k: string, v: string) => `${k}-${v}`)
      .flatMapValues(words)
      .peek(() => {})
      .to('out'),
  'chain-named': (b) =>
    b
      .stream<string, string>('in', Consumed.as('source'))
      .filter((_k, v) => v !== null, Named.as('has-value'))
      .filterNot((_k, v) => v === 'three', Named.as('not-three'))
      .mapValues((v) => v.toUpperCase(), Named.as('upper'))
      .flatMapValues(words, Named.as('words'))
      .peek(() => {}, Named.as('look'))
      .to('out', Produced.as('sink')),
  'new-keys': (b) =>
    lines(b)
      .selectKey((k) => `${k}1`)
      .map((k, v) => KeyValue.pair(`${k}2`, v))
      .flatMap((k, v) => [KeyValue.pair(k, v), KeyValue.pair(v, k)])
      .to('out'),
  'new-keys-named': (b) =>
    lines(b)
      .selectKey((k) => `${k}1`, Named.as('select'))
      .map((k, v) => KeyValue.pair(`${k}2`, v), Named.as('map'))
      .flatMap((k, v) => [KeyValue.pair(v, k)], Named.as('flat-map'))
      .to('out'),
  merge: (b) => b.stream('left').merge(b.stream('right')).to('out'),
  'merge-named': (b) => b.stream('left').merge(b.stream('right'), Named.as('both')).to('out'),
  split: (b) => {
    const branches = lines(b)
      .filter((_k, v) => v !== null)
      .split()
      .branch((_k, v) => v.startsWith('t'))
      .branch((_k, v) => v.startsWith('o'))
      .defaultBranch();
    // Java's map of branches is a hash map. The recorder uses its order.
    for (const end of ['0', '1', '2']) {
      for (const [name, stream] of branches) if (name.endsWith(end)) stream.to(`out-${end}`);
    }
  },
  'split-named': (b) => {
    const branches = lines(b)
      .filter((_k, v) => v !== null)
      .split(Named.as('by-'))
      .branch((_k, v) => v.startsWith('t'), Branched.as('t'))
      .branch(
        (_k, v) => v.startsWith('o'),
        Branched.withConsumer((s) => s.to('out-o'), 'o'),
      )
      .noDefaultBranch();
    for (const [name, stream] of branches) stream.to(`out-${name}`);
  },
  repartition: (b) =>
    lines(b)
      .selectKey((_k, v) => v)
      .repartition()
      .to('out'),
  'repartition-named': (b) =>
    lines(b)
      .selectKey((_k, v) => v)
      .repartition(Repartitioned.as<string, string>('by-value').withNumberOfPartitions(5))
      .to('out'),
  foreach: (b) => lines(b).foreach(() => {}),
  topics: (b) => b.stream(['one', 'two', 'three', 'fourth-topic']).to('out'),
  pattern: (b) => b.stream(/in-.*/).to('out'),
  'same-source-twice': (b) => {
    lines(b)
      .filter((_k, v) => v !== null)
      .to('one');
    lines(b)
      .mapValues(() => 'x')
      .to('two');
  },
  'to-extractor': (b) =>
    lines(b)
      .filter((k) => k !== null)
      .to((key) => `out-${key}`),
  'to-table': (b) => lines(b).toTable().toStream().to('out'),
  'to-table-store': (b) =>
    lines(b).toTable(Named.as('table'), Materialized.as('store')).toStream().to('out'),
  'to-table-new-key': (b) =>
    lines(b)
      .selectKey((_k, v) => v)
      .toTable()
      .toStream()
      .to('out'),
};

const byValue = (builder: StreamsBuilder) => lines(builder).groupBy((_k, v) => v);
const last = (_aggregate: string, value: string) => value;

const aggregates: { readonly [name: string]: Program } = {
  count: (b) => lines(b).groupByKey().count().toStream().to('out', counts),
  'count-words': (b) =>
    lines(b)
      .filter((_k, v) => v !== null)
      .flatMapValues(words)
      .groupBy((_k, v) => v)
      .count()
      .toStream()
      .to('out', counts),
  'count-named': (b) =>
    lines(b)
      .groupByKey()
      .count(Named.as('counter'))
      .toStream(Named.as('changes'))
      .to('out', counts),
  'count-store': (b) => byValue(b).count(Materialized.as('counts')).toStream().to('out', counts),
  'count-anonymous-store': (b) =>
    byValue(b).count(Materialized.with(text, long)).toStream().to('out', counts),
  'count-named-store': (b) =>
    byValue(b).count(Named.as('counter'), Materialized.as('counts')).toStream().to('out', counts),
  'count-grouped-as': (b) =>
    lines(b)
      .groupBy((_k, v) => v, Grouped.as('by-value'))
      .count()
      .toStream()
      .to('out', counts),
  'count-without-log': (b) =>
    lines(b)
      .groupByKey()
      .count(Materialized.as<string, number>('counts').withLoggingDisabled().withCachingDisabled())
      .toStream()
      .to('out', counts),
  reduce: (b) =>
    lines(b)
      .groupByKey()
      .reduce((x, y) => `${x}+${y}`)
      .toStream()
      .to('out'),
  'reduce-store': (b) =>
    byValue(b).reduce(last, Named.as('last'), Materialized.as('values')).toStream().to('out'),
  aggregate: (b) =>
    lines(b)
      .groupByKey()
      .aggregate(
        () => '',
        (_k, v, all) => all + v.length,
      )
      .toStream()
      .to('out'),
  'aggregate-store': (b) =>
    lines(b)
      .groupByKey()
      .aggregate(
        () => 0,
        (_k, v, sum) => sum + v.length,
        Materialized.with(text, long),
      )
      .toStream()
      .to('out', counts),
  'two-aggregates': (b) => {
    const grouped = byValue(b);
    grouped.count().toStream().to('counts', counts);
    grouped.reduce(last).toStream().to('last');
  },
  'two-aggregates-named-group': (b) => {
    const grouped = lines(b).groupBy((_k, v) => v, Grouped.as('group'));
    grouped.count().toStream().to('counts', counts);
    grouped.reduce(last).toStream().to('last');
  },
  'aggregates-behind-map': (b) => {
    const mapped = lines(b).map((k, v) => KeyValue.pair(v, k));
    mapped
      .filter(() => true)
      .groupByKey()
      .count()
      .toStream()
      .to('counts', counts);
    mapped.groupByKey(Grouped.as('named')).reduce(last).toStream().to('last');
    mapped
      .mapValues(() => '1')
      .groupByKey()
      .count()
      .toStream()
      .to('ones', counts);
  },
  'merge-and-count': (b) =>
    b
      .stream<string, string>('left')
      .selectKey((k) => k)
      .merge(b.stream<string, string>('right').selectKey((_k, v) => v))
      .groupByKey()
      .count()
      .toStream()
      .to('out', counts),
};

const table = (builder: StreamsBuilder) => builder.table<string, string>('table');
const isX = (_key: string, value: string) => value === 'x';
const swap = (key: string, value: string) => KeyValue.pair(value, key);
const both = (left: string | null, right: string | null) => `${left}${right}`;
const sides = (b: StreamsBuilder) =>
  [b.table<string, string>('left'), b.table<string, string>('right')] as const;

const tables: { readonly [name: string]: Program } = {
  table: (b) => table(b).toStream().to('out'),
  'table-store': (b) =>
    b.table<string, string>('table', Materialized.as('store')).toStream().to('out'),
  'table-named': (b) =>
    b
      .table<string, string>('table', Consumed.as('people'), Materialized.as('store'))
      .toStream()
      .to('out'),
  'table-new-key': (b) =>
    table(b)
      .toStream((k, v) => `${v}${k}`)
      .to('out'),
  'table-filter': (b) => table(b).filter(isX).toStream().to('out'),
  'table-filter-store': (b) =>
    table(b).filterNot(isX, Named.as('no-x'), Materialized.as('store')).toStream().to('out'),
  'table-filter-anonymous-store': (b) =>
    table(b).filter(isX, Materialized.with(text, text)).toStream().to('out'),
  'table-map-values': (b) =>
    table(b)
      .mapValues((v) => v + v)
      .toStream()
      .to('out'),
  'table-map-values-store': (b) =>
    table(b)
      .mapValues((k: string, v: string) => k + v, Materialized.as<string, string>('store'))
      .toStream()
      .to('out'),
  'table-count': (b) => table(b).groupBy(swap).count().toStream().to('out', counts),
  'table-count-store': (b) =>
    table(b)
      .groupBy(swap, Grouped.as('by-value'))
      .count(Materialized.as('counts'))
      .toStream()
      .to('out', counts),
  'table-reduce': (b) =>
    table(b)
      .groupBy(swap)
      .reduce(
        (x, y) => `${x}+${y}`,
        (x, y) => `${x}-${y}`,
      )
      .toStream()
      .to('out'),
  'table-aggregate': (b) =>
    table(b)
      .filter((k) => k !== 'b')
      .groupBy(swap)
      .aggregate(
        () => '',
        (_k, v, all) => `${all}+${v}`,
        (_k, v, all) => `${all}-${v}`,
      )
      .toStream()
      .to('out'),
  'table-join': (b) => {
    const [left, right] = sides(b);
    left.join(right, both).toStream().to('out');
  },
  'table-left-join': (b) => {
    const [left, right] = sides(b);
    left.leftJoin(right, both, Named.as('both')).toStream().to('out');
  },
  'table-outer-join': (b) => {
    const [left, right] = sides(b);
    left.outerJoin(right, both, Materialized.as('joined')).toStream().to('out');
  },
  'table-join-of-filtered': (b) => {
    const left = b.table<string, string>('left').filter((_k, v) => v !== 'l2');
    const right = b.table<string, string>('right').mapValues((v) => `${v}!`);
    left.join(right, both).toStream().to('out');
  },
};

const tumbling = TimeWindows.ofSizeWithNoGrace(10);
const withGrace = TimeWindows.ofSizeAndGrace(10, 5);
const windowCounts = Produced.with(WindowedSerdes.timeWindowedSerdeFrom(text, 10), long);
const sessionCounts = Produced.with(WindowedSerdes.sessionWindowedSerdeFrom(text), long);
const grouped = (b: StreamsBuilder) => lines(b).groupByKey();
const concat = (x: string, y: string) => x + y;

const windows: { readonly [name: string]: Program } = {
  'window-count': (b) => grouped(b).windowedBy(tumbling).count().toStream().to('out', windowCounts),
  'window-count-grace': (b) =>
    grouped(b)
      .windowedBy(TimeWindows.ofSizeAndGrace(10, 20))
      .count(Named.as('counter'), Materialized.as('counts'))
      .toStream()
      .to('out', windowCounts),
  'window-count-anonymous-store': (b) =>
    lines(b)
      .groupBy((k) => k)
      .windowedBy(tumbling)
      .count(Materialized.with(text, long))
      .toStream()
      .to('out', windowCounts),
  'hopping-count': (b) =>
    grouped(b).windowedBy(withGrace.advanceBy(4)).count().toStream().to('out', windowCounts),
  'window-reduce': (b) =>
    grouped(b)
      .windowedBy(tumbling)
      .reduce(concat)
      .toStream((k) => k.toString())
      .to('out'),
  'window-aggregate': (b) =>
    grouped(b)
      .windowedBy(tumbling)
      .aggregate(
        () => '',
        (k, _v, all) => all + k,
        Materialized.as('all'),
      )
      .toStream((k) => k.toString())
      .to('out'),
  'sliding-count': (b) =>
    grouped(b)
      .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(10, 20))
      .count()
      .toStream()
      .to('out', windowCounts),
  'session-count': (b) =>
    grouped(b)
      .windowedBy(SessionWindows.ofInactivityGapAndGrace(5, 10))
      .count()
      .toStream()
      .to('out', sessionCounts),
  'session-reduce': (b) =>
    grouped(b)
      .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(5))
      .reduce(concat, Materialized.as('sessions'))
      .toStream((k) => k.toString())
      .to('out'),
  'session-aggregate': (b) =>
    grouped(b)
      .windowedBy(SessionWindows.ofInactivityGapAndGrace(5, 30))
      .aggregate(
        () => '',
        (_k, v, all) => all + v,
        (_k, x, y) => `${x}|${y}`,
      )
      .toStream((k) => k.toString())
      .to('out'),
  'window-suppress': (b) =>
    lines(b)
      .groupByKey(Grouped.with(text, text))
      .windowedBy(withGrace)
      .count()
      .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
      .toStream()
      .to('out', windowCounts),
  'window-suppress-named': (b) =>
    lines(b)
      .groupByKey(Grouped.with(text, text))
      .windowedBy(tumbling)
      .count()
      .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()).withName('final'))
      .toStream()
      .to('out', windowCounts),
  'suppress-time-limit': (b) =>
    grouped(b)
      .count()
      .suppress(Suppressed.untilTimeLimit(10, BufferConfig.maxRecords(2)))
      .toStream()
      .to('out', counts),
  'window-emit-final': (b) =>
    grouped(b)
      .windowedBy(tumbling)
      .emitStrategy(EmitStrategy.onWindowClose())
      .count()
      .toStream()
      .to('out', windowCounts),
  'sliding-emit-final': (b) =>
    grouped(b)
      .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(10, 5))
      .emitStrategy(EmitStrategy.onWindowClose())
      .count()
      .toStream()
      .to('out', windowCounts),
  'session-emit-final': (b) =>
    grouped(b)
      .windowedBy(SessionWindows.ofInactivityGapAndGrace(5, 3))
      .emitStrategy(EmitStrategy.onWindowClose())
      .count()
      .toStream()
      .to('out', sessionCounts),
};

const near = JoinWindows.ofTimeDifferenceAndGrace(10, 5);
const streams = (b: StreamsBuilder) =>
  [b.stream<string, string>('left'), b.stream<string, string>('right')] as const;
const withKey = (k: string, l: string, r: string) => k + l + r;

const joins: { readonly [name: string]: Program } = {
  'stream-join': (b) => {
    const [left, right] = streams(b);
    left.join(right, both, near).to('out');
  },
  'stream-join-late': (b) => {
    const [left, right] = streams(b);
    left.join(right, both, JoinWindows.ofTimeDifferenceWithNoGrace(5)).to('out');
  },
  'stream-join-key': (b) => {
    const [left, right] = streams(b);
    const joined = StreamJoined.with(text, text, text).withName('meet').withStoreName('met');
    left.join(right, withKey, near, joined).to('out');
  },
  'stream-left-join': (b) => {
    const [left, right] = streams(b);
    left.leftJoin(right, both, near).to('out');
  },
  'stream-outer-join': (b) => {
    const [left, right] = streams(b);
    left.outerJoin(right, both, near).to('out');
  },
  'stream-outer-join-named': (b) => {
    const [left, right] = streams(b);
    left.outerJoin(right, both, near, StreamJoined.as('meet')).to('out');
  },
  'stream-join-new-keys': (b) => {
    const left = b.stream<string, string>('left').selectKey((k) => k);
    const right = b.stream<string, string>('right').selectKey((k) => k);
    left.join(right, both, near).to('out');
  },
  'stream-join-before-after': (b) => {
    const [left, right] = streams(b);
    left.join(right, both, JoinWindows.ofTimeDifferenceWithNoGrace(10).before(0)).to('out');
  },
  'self-join': (b) => {
    const left = b.stream<string, string>('left');
    left.join(left, both, near).to('out');
  },
  'stream-table-join': (b) => {
    const stream = lines(b);
    stream.join(table(b), both).to('out');
  },
  'stream-table-left-join': (b) => {
    const stream = lines(b);
    stream.leftJoin(table(b), both, Joined.as('look-up')).to('out');
  },
  'stream-table-join-new-key': (b) => {
    const stream = lines(b).selectKey((k) => k);
    stream.join(b.table<string, string>('table', Materialized.as('store')), withKey).to('out');
  },
  'stream-table-left-join-new-key': (b) => {
    const stream = lines(b).selectKey((k) => k);
    stream.leftJoin(table(b), both).to('out');
  },
  'stream-global-join': (b) => {
    const global = b.globalTable<string, string>('table');
    lines(b)
      .join(global, (k) => k, both)
      .to('out');
  },
  'stream-global-left-join': (b) => {
    const global = b.globalTable<string, string>('table', Materialized.as('everywhere'));
    lines(b)
      .leftJoin(global, (k) => k, both, Named.as('look-up'))
      .to('out');
  },
  'count-join-table': (b) => {
    const stream = lines(b);
    stream.join(stream.groupByKey().count(), (v, count) => v + count).to('out');
  },
};

/** Counts words, and forwards all counts when a punctuator runs. */
class WordCounter implements Processor<string, string, string, string> {
  readonly #type: PunctuationType;
  #counts: KeyValueStore<string, number> | undefined;

  constructor(type: PunctuationType) {
    this.#type = type;
  }

  init(context: ProcessorContext<string, string>): void {
    const store = context.getStateStore<KeyValueStore<string, number>>('counts');
    this.#counts = store;
    context.schedule(20, this.#type, (timestamp) => {
      for (const { key, value } of store.all()) {
        context.forward(new Record(key, String(value), timestamp));
      }
    });
  }

  process(record: Record<string, string>): void {
    if (record.value() === null) return;
    for (const word of words(record.value())) {
      this.#counts?.put(word, (this.#counts.get(word) ?? 0) + 1);
    }
  }
}

class Exclaim implements FixedKeyProcessor<string, string, string> {
  #context: FixedKeyProcessorContext<string, string> | undefined;

  init(context: FixedKeyProcessorContext<string, string>): void {
    this.#context = context;
  }

  process(record: FixedKeyRecord<string, string>): void {
    if (record.value() === null) return;
    this.#context?.forward(record.withValue(`${record.value()}!`));
  }
}

class Upper implements Processor<string, string, string, string> {
  #context: ProcessorContext<string, string> | undefined;

  init(context: ProcessorContext<string, string>): void {
    this.#context = context;
  }

  process(record: Record<string, string>): void {
    if (record.value() === null) return;
    this.#context?.forward(record.withValue(record.value().toUpperCase()));
  }
}

const countStore = () =>
  Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore('counts'), text, long);
const onStreamTime = () => new WordCounter(PunctuationType.STREAM_TIME);
const onWallClock = () => new WordCounter(PunctuationType.WALL_CLOCK_TIME);

const processors: { readonly [name: string]: () => Topology } = {
  'processor-stream-time': () =>
    new Topology()
      .addSource('Source', 'in')
      .addProcessor('Process', onStreamTime, 'Source')
      .addStateStore(countStore(), 'Process')
      .addSink('Sink', 'out', 'Process'),
  'processor-wall-clock': () =>
    new Topology()
      .addSource('Source', 'in')
      .addProcessor('Process', onWallClock, 'Source')
      .addStateStore(countStore().withCachingEnabled(), 'Process')
      .addSink('Sink', 'out', 'Process'),
  'processor-two-sinks': () =>
    new Topology()
      .addSource('Source', 'in')
      .addProcessor('Upper', () => new Upper(), 'Source')
      .addSink('One', 'one', 'Upper')
      .addSink('Two', 'two', 'Upper', 'Source'),
  'processor-shared-store': () =>
    new Topology()
      .addSource('Left', 'left')
      .addSource('Right', 'right')
      .addProcessor('A', onStreamTime, 'Left')
      .addProcessor('B', onStreamTime, 'Right')
      .addStateStore(countStore(), 'A', 'B')
      .addSink('Sink', 'out', 'A', 'B'),
};

const processorsInDsl: { readonly [name: string]: Program } = {
  'dsl-process': (b) =>
    lines(b)
      .process(() => new Upper())
      .to('out'),
  'dsl-process-store': (b) => {
    b.addStateStore(countStore());
    lines(b).process(onStreamTime, Named.as('counter'), 'counts').to('out');
  },
  'dsl-process-then-count': (b) =>
    lines(b)
      .process(() => new Upper())
      .groupByKey()
      .count()
      .toStream()
      .to('out', counts),
  'dsl-process-values': (b) =>
    lines(b)
      .processValues(() => new Exclaim())
      .groupByKey()
      .count()
      .toStream()
      .to('out', counts),
  'dsl-process-values-named': (b) =>
    lines(b)
      .selectKey((_k, v) => v)
      .processValues(() => new Exclaim(), Named.as('exclaim'))
      .toTable()
      .toStream()
      .to('out'),
};

const foreignKeys: { readonly [name: string]: Program } = {
  'foreign-key-join': (b) =>
    b
      .table<string, string>('left')
      .join(
        b.table<string, string>('right'),
        (v) => v[0],
        (l, r) => l + r,
      )
      .toStream()
      .to('out'),
  'foreign-key-left-join': (b) =>
    b
      .table<string, string>('left')
      .leftJoin(
        b.table<string, string>('right'),
        (v) => v[0],
        (l, r) => l + r,
        TableJoined.as('fk'),
        Materialized.as('joined'),
      )
      .toStream()
      .to('out'),
};

type Build = (properties: { readonly [name: string]: unknown }) => Topology;

const programs = {
  ...stateless,
  ...aggregates,
  ...tables,
  ...windows,
  ...joins,
  ...foreignKeys,
  ...tablePrograms,
  ...processorsInDsl,
  ...globalStorePrograms,
};

/** Functions that build a topology, by name. `topology.optimization` applies. */
export const recordedTopologies: ReadonlyMap<string, Build> = new Map<string, Build>([
  ...Object.entries(programs).map(([name, program]): [string, Build] => [
    name,
    (properties) => {
      const builder = new StreamsBuilder();
      program(builder);
      return builder.build(properties);
    },
  ]),
  ...Object.entries({ ...processors, ...storeTopologies }),
]);
