import {
  BufferConfig,
  Grouped,
  Joined,
  KeyValue,
  type KeyValueStore,
  Materialized,
  Named,
  Produced,
  Serdes,
  SessionWindows,
  SlidingWindows,
  Stores,
  type StreamsBuilder,
  Suppressed,
  TimeWindows,
  type TransformerContext,
  type ValueTransformerWithKey,
} from '../public-api.ts';
import { input, type Program, text } from './text-driver.ts';

// Cogroups, versioned tables and transformers of `recorded-topologies.ts`.

const bothSides = (b: StreamsBuilder) =>
  input(b, 'left')
    .groupByKey()
    .cogroup<string>((_k, v, all) => `${all}<${v}`)
    .cogroup(input(b, 'right').groupByKey(), (_k, v, all) => `${all}>${v}`);
const empty = () => '';
const withText = Materialized.with(text, text);
const versioned = (b: StreamsBuilder, topic: string) =>
  b.table<string, string>(
    topic,
    Materialized.as(Stores.persistentVersionedKeyValueStore(`${topic}s`, 20)),
  );
const both = (l: string | null, r: string | null) => `${l}${r}`;
const withSeen = (b: StreamsBuilder) =>
  b
    .addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore('seen'), text, text))
    .table<string, string>('table');

function numberer(): ValueTransformerWithKey<string, string, string> {
  let context: TransformerContext;
  return {
    init: (given) => {
      context = given;
    },
    transform: (key, value) => {
      const store = context.getStateStore<KeyValueStore<string, string>>('seen');
      store.put(key, `${store.get(key)}|`);
      return `${value}${store.get(key)}${context.timestamp()}`;
    },
  };
}

export const tablePrograms: { readonly [name: string]: Program } = {
  cogroup: (b) => bothSides(b).aggregate(empty).toStream().to('out'),
  'cogroup-named': (b) =>
    bothSides(b).aggregate(empty, Named.as('both'), Materialized.as('all')).toStream().to('out'),
  'cogroup-new-keys': (b) => {
    const streams = input(b, 'left')
      .groupBy(() => 'x')
      .cogroup<string>((_k, v, all) => all + v)
      .cogroup(
        input(b, 'right').groupBy(() => 'x', Grouped.as('rights')),
        (_k, v, all) => v + all,
      );
    streams
      .aggregate(() => 'one')
      .toStream()
      .to('out');
    streams
      .aggregate(() => 'two')
      .toStream()
      .to('out');
  },
  'cogroup-tumbling': (b) =>
    bothSides(b)
      .windowedBy(TimeWindows.ofSizeAndGrace(10, 5))
      .aggregate(empty, withText)
      .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
      .toStream()
      .to('out'),
  'cogroup-sliding': (b) =>
    bothSides(b)
      .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(10, 5))
      .aggregate(empty, withText)
      .toStream()
      .to('out'),
  'cogroup-sessions': (b) =>
    bothSides(b)
      .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(10))
      .aggregate(empty, (_k, first, second) => first + second, withText)
      .toStream()
      .to('out'),
  'versioned-look-up': (b) =>
    input(b, 'left')
      .leftJoin(
        versioned(b, 'right').mapValues((v) => `${v}!`),
        both,
      )
      .to('out'),
  'versioned-grace': (b) =>
    input(b, 'left')
      .leftJoin(versioned(b, 'right'), both, Joined.with(text, text, text).withGracePeriod(10))
      .to('out'),
  'versioned-table-join': (b) =>
    versioned(b, 'left')
      .outerJoin(
        versioned(b, 'right').filter((_k, v) => v !== 'r3'),
        both,
      )
      .toStream()
      .to('out'),
  'versioned-regroup': (b) =>
    versioned(b, 'left')
      .toStream()
      .merge(
        versioned(b, 'right')
          .groupBy((_k, v) => KeyValue.pair('all', v))
          .reduce(
            (all, v) => `${all}+${v}`,
            (all, v) => `${all}-${v}`,
          )
          .toStream(),
      )
      .to('out'),
  'transform-values': (b) =>
    withSeen(b).transformValues(numberer, withText, 'seen').toStream().to('out'),
  'transform-values-stored': (b) =>
    withSeen(b)
      .transformValues(numberer, Materialized.as('numbered'), Named.as('number'), 'seen')
      .groupBy((_k, v) => KeyValue.pair(v, v))
      .count()
      .toStream()
      .to('out', Produced.with(text, Serdes.Long())),
};
