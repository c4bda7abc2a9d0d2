import { beforeAll, expect, test } from 'vitest';
import {
  KeyQuery,
  Materialized,
  MultiVersionedKeyQuery,
  Position,
  PositionBound,
  type Query,
  QueryableStoreTypes,
  RangeQuery,
  SessionWindows,
  StateQueryRequest,
  StoreQueryParameters,
  Stores,
  TimestampedKeyQuery,
  TimestampedRangeQuery,
  TimeWindows,
  VersionedKeyQuery,
  WindowKeyQuery,
  WindowRangeQuery,
} from '../public-api.ts';
import type { StreamsClient } from '../tasks/kafka-streams.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input, type Program, text } from '../testing/text-driver.ts';

const program: Program = (b) => {
  const stream = input(b);
  const groups = stream.groupByKey();
  stream.toTable(Materialized.as('last'));
  stream.toTable(Materialized.as(Stores.persistentVersionedKeyValueStore('versions', 100)));
  groups.windowedBy(TimeWindows.ofSizeAndGrace(10, 100)).count(Materialized.as('windows'));
  groups
    .windowedBy(SessionWindows.ofInactivityGapAndGrace(5, 100))
    .count(Materialized.as('sessions'));
  b.globalTable('global', Materialized.as('everywhere'));
};
const request = <R>(store: string, query: Query<R>) =>
  StateQueryRequest.inStore(store).withQuery(query);

let streams: StreamsClient;

beforeAll(async () => {
  const kafka = await StreamsCluster.start({ in: 1, global: 1 });
  await kafka.send([
    ['a', 'one', 1],
    ['b', 'two', 3],
    ['a', 'three', 12],
    ['c', 'four', 14],
    ['g', 'five', 1, 'global'],
  ]);
  streams = await kafka.running(program);
  await kafka.pass(1000);
});

test.each<[string, string, Query<unknown>]>([
  ['three', 'last', KeyQuery.withKey('a')],
  ['three', 'versions', KeyQuery.withKey('a')],
  ['<three,12>', 'last', TimestampedKeyQuery.withKey('a')],
  ['KeyValue(b, two) KeyValue(c, four)', 'last', RangeQuery.withLowerBound('b')],
  [
    'KeyValue(b, two) KeyValue(a, three)',
    'last',
    RangeQuery.withUpperBound('b').withDescendingKeys(),
  ],
  ['KeyValue(b, <two,3>)', 'last', TimestampedRangeQuery.withRange('b', 'b')],
  [
    'KeyValue(0, <1,1>) KeyValue(10, <1,12>)',
    'windows',
    WindowKeyQuery.withKeyAndWindowStartRange('a', 0, 10),
  ],
  [
    'KeyValue([a@10/20], <1,12>) KeyValue([c@10/20], <1,14>)',
    'windows',
    WindowRangeQuery.withWindowStartRange(5, new Date(20)),
  ],
  ['KeyValue([a@1/1], 1) KeyValue([a@12/12], 1)', 'sessions', WindowRangeQuery.withKey('a')],
  ['<one,1>', 'versions', VersionedKeyQuery.withKey('a').asOf(11)],
  ['<three,12> <one,1>', 'versions', MultiVersionedKeyQuery.withKey('a')],
  ['<one,1> <three,12>', 'versions', MultiVersionedKeyQuery.withKey('a').withAscendingTimestamps()],
  ['<three,12>', 'versions', MultiVersionedKeyQuery.withKey('a').fromTime(12).toTime(20)],
])('a query finds %s in %s', (expected, store, query) => {
  const result = streams.query(request(store, query)).getOnlyPartitionResult()?.getResult();
  expect(
    result instanceof Iterator ? [...(result as Iterable<unknown>)].join(' ') : String(result),
  ).toBe(expected);
});

test('a missing key has no result, and a global store has its own', () => {
  expect(streams.query(request('last', KeyQuery.withKey('z'))).getOnlyPartitionResult()).toBeNull();
  expect(
    streams
      .query(request('everywhere', KeyQuery.withKey('g')))
      .getGlobalResult()
      ?.getResult(),
  ).toBe('five');
});

test('each partition says why it has no result', () => {
  const reasonOf = (asked: StateQueryRequest<unknown>, partition = 0) => {
    const result = streams.query(asked).getPartitionResults().get(partition)!;
    return result.isSuccess() ? 'success' : result.getFailureReason();
  };
  const byKey = request('last', KeyQuery.withKey('a'));
  const reached = streams.query(byKey).getPosition();
  const later = Position.emptyPosition().withComponent('in', 0, 4);
  expect(String(reached)).toBe('Position{position={in={0=3}}}');
  expect(reasonOf(byKey.withPositionBound(PositionBound.at(reached)))).toBe('success');
  expect(reasonOf(byKey.withPositionBound(PositionBound.at(later)))).toBe('NOT_UP_TO_BOUND');
  expect(reasonOf(byKey.withPartitions([7]), 7)).toBe('NOT_PRESENT');
  expect(reasonOf(request('windows', KeyQuery.withKey('a')))).toBe('UNKNOWN_QUERY_TYPE');
  expect(reasonOf(request('last', KeyQuery.withKey(5)))).toBe('STORE_EXCEPTION');
  expect(() => streams.query(request('lost', KeyQuery.withKey('a')))).toThrow(/no such store/);
});

test('a position leaves out the records that wait in mapValuesAsync', async () => {
  const kafka = await StreamsCluster.start();
  const slow = await kafka.running((b) =>
    input(b)
      .mapValuesAsync((value) => kafka.delay(5000).then(() => value), { concurrency: 9 })
      .toTable(Materialized.as('last')),
  );
  const ask = () =>
    slow
      .query(request('last', KeyQuery.withKey('a')))
      .getPosition()
      .isEmpty();
  await kafka.send([['a', 'one']]);
  await kafka.pass(1000);
  expect(ask()).toBe(true);
  await kafka.pass(5000);
  expect(ask()).toBe(false);
});

test('a partition that is being restored does not look empty', async () => {
  const kafka = await StreamsCluster.start({ in: 2 });
  const table: Program = (b) => b.table('in', Materialized.as('last'));
  const staying = kafka.instance(table);
  const last = StoreQueryParameters.fromNameAndType('last', QueryableStoreTypes.keyValueStore());
  const valuesIn = (query: typeof last) => {
    try {
      return [...staying.store(query).all()].map(({ value }) => value).sort();
    } catch (error) {
      return (error as Error).name;
    }
  };
  let seen: object | undefined;
  staying.setGlobalStateRestoreListener({
    onBatchRestored: ({ partition }) => {
      const all = request('last', RangeQuery.withNoBounds());
      const reasons = [all, all.requireActive()].map((each) => {
        const result = staying.query(each).getPartitionResults().get(partition);
        return result?.isFailure() === true && result.getFailureReason();
      });
      seen = {
        all: valuesIn(last),
        running: valuesIn(last.withPartition(1 - partition)),
        stale: valuesIn(last.enableStaleStores()),
        reasons,
      };
    },
  });
  await kafka.run(staying.start());
  const leaving = await kafka.running(table);
  await kafka.cluster.until(() => staying.tasks.length === 1 && leaving.tasks.length === 1);
  for (const partition of [0, 1]) await kafka.send([[`k${partition}`, 'v']], { partition });
  await kafka.cluster.until(() => leaving.tasks[0]?.counts.processed === 1);
  await kafka.run(leaving.close());
  await kafka.cluster.until(() => staying.tasks.length === 2);
  expect(seen).toEqual({
    all: 'InvalidStateStoreException',
    running: ['v'],
    stale: ['v', 'v'],
    reasons: ['NOT_PRESENT', 'NOT_ACTIVE'],
  });
  expect(valuesIn(last)).toEqual(['v', 'v']);
});

test('every instance has all keys of a global store', async () => {
  const kafka = await StreamsCluster.start({ in: 1, global: 1 });
  const instances: StreamsClient[] = [];
  for (const server of ['a:80', 'b:80', ''])
    instances.push(await kafka.running(program, { 'application.server': server }));
  const places = instances.map((each) => {
    const place = each.queryMetadataForKey('everywhere', 'g', text.serializer())!;
    return [place.activeHost().host(), place.partition(), place.standbyHosts().size];
  });
  expect(places).toEqual([
    ['a', -1, 0],
    ['b', -1, 0],
    [expect.stringMatching(/^[ab]$/), -1, 0],
  ]);
  expect(instances[2]!.streamsMetadataForStore('everywhere')).toHaveLength(3);
});
