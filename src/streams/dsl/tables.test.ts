import { expect, test } from 'vitest';
import {
  BufferConfig,
  Joined,
  type KeyValueStore,
  Materialized,
  PUT_RETURN_CODE_NOT_PUT,
  Stores,
  type StreamsBuilder,
  Suppressed,
  TimeWindows,
  Topology,
} from '../public-api.ts';
import {
  input,
  type Program,
  processor,
  TextDriver,
  text,
  topologyOf,
} from '../testing/text-driver.ts';

const versions = () =>
  Materialized.as<string, string>(Stores.persistentVersionedKeyValueStore('versions', 10));
const versioned = (b: StreamsBuilder) => b.table('table', versions());
const grace = (timeMs: number) => Joined.as<string, string, string>('join').withGracePeriod(timeMs);
const first = (value: string) => value;
const regrouped = (b: StreamsBuilder, topic: string) => input(b, topic).groupBy(first);

test.each<[RegExp, Program]>([
  [
    /KTable must be versioned/,
    (b) => input(b).join(b.table<string, string>('table'), first, grace(5)),
  ],
  [
    /History retention must be at least grace/,
    (b) => input(b).join(versioned(b), first, grace(11)),
  ],
  [/Grace period must be at least 0/, () => grace(-1)],
  [
    /only supported for non-versioned/,
    (b) =>
      versioned(b)
        .mapValues(first)
        .suppress(Suppressed.untilTimeLimit(1, BufferConfig.unbounded())),
  ],
  [/GlobalTables cannot be versioned/, (b) => b.globalTable('table', versions())],
  [
    /needs a window or session store/,
    (b) =>
      input(b).groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(1)).reduce(first, versions()),
  ],
  [
    /historyRetention must be at least 0/,
    () => Stores.persistentVersionedKeyValueStore('versions', Number.NaN),
  ],
  [
    /cogroup needs a grouped stream/,
    (b) =>
      input(b)
        .groupByKey()
        .cogroup(first)
        .cogroup(input(b, 'other') as never, first),
  ],
  [
    /Name them with Grouped.as/,
    (b) =>
      regrouped(b, 'one')
        .cogroup(first)
        .cogroup(regrouped(b, 'two'), first)
        .aggregate(() => ''),
  ],
])('a topology is refused with %s', (message, program) => {
  expect(() => topologyOf(program)).toThrow(message);
});

test('a versioned store returns the value of any time within its history', () => {
  const store = new TextDriver(versioned).getVersionedKeyValueStore<string, string>('versions')!;
  expect([store.put('k', 'a', 100), store.put('k', 'c', 108), store.put('k', 'b', 104)]).toEqual([
    -1, -1, 108,
  ]);
  expect(store.delete('k', 106)?.value()).toBe('b');
  const at = (timeMs: number) => store.get('k', timeMs)?.value();
  expect([99, 100, 105, 106, 108].map(at)).toEqual([undefined, 'a', 'b', undefined, 'c']);
  expect([store.get('k', 100)?.validTo(), store.get('k')?.validTo()]).toEqual([104, null]);

  store.put('other', 'x', 1_000_000);
  expect(store.put('k', 'late', 200)).toBe(PUT_RETURN_CODE_NOT_PUT);
  expect([105, 200].map(at)).toEqual([undefined, 'c']);
});

test('a left join with a grace period forwards a record without a key at once', () => {
  const driver = new TextDriver((b) =>
    input(b)
      .leftJoin(versioned(b), (value, other) => `${value}+${other}`, grace(5))
      .to('out'),
  );
  expect(driver.pipe([null, 'x', 1], ['k', 'y', 1]).read()).toEqual(['null=x+null']);
});

test('each transformer of a table is started and closed, also the one of a join', async () => {
  const events: string[] = [];
  const transformer = () => ({
    init: async () => events.push('init'),
    transform: (_key: string, value: string | null) => value?.toUpperCase(),
    close: async () => events.push('close'),
  });
  const driver = new TextDriver((b) =>
    input(b)
      .join(
        b.table<string, string>('table').transformValues(transformer),
        (value, other) => value + other,
      )
      .to('out'),
  );
  await driver.pipeAsync(['k', 'b', 1, 'table'], ['k', 'a']);
  expect(driver.read()).toEqual(['k=aB']);
  await driver.closeAsync();
  expect(events).toEqual(['init', 'init', 'close', 'close']);
});

test('a read-only store has its source topic as changelog', () => {
  const store = Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore('copy'), text, text);
  const fill = processor((record, context) =>
    context.getStateStore<KeyValueStore<string, string>>('copy').put(record.key(), record.value()),
  );
  const reader = text.deserializer();
  const topology = new Topology().addReadOnlyStateStore(
    store,
    'Source',
    reader,
    reader,
    'in',
    'Fill',
    fill as never,
  );
  const driver = new TextDriver(topology).pipe(['k', 'v']);
  expect(driver.getKeyValueStore('copy')?.get('k')).toBe('v');
  expect([...driver.producedTopicNames()]).toEqual([]);
  expect(Topology.builderOf(topology).sourceTopicOfStore.get('copy')).toBe('in');
});
