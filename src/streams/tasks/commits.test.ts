import { expect, test } from 'vitest';
import {
  BufferConfig,
  KeyValue,
  type KeyValueStore,
  Stores,
  Suppressed,
  TimeWindows,
} from '../public-api.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input, type Program, processor, type Row, text } from '../testing/text-driver.ts';

test('a burst beyond the limits of the producer waits, and keeps its order', async () => {
  const kafka = await StreamsCluster.start();
  const values = Array.from({ length: 110_000 }, (_, i) => `${i}`);
  await kafka.send([['k', 'v']]);
  await kafka.running(
    (b) =>
      input(b)
        .flatMapValues(() => values)
        .to('out'),
    { 'buffer.memory': 65_536 },
  );
  await kafka.pass(5000);
  expect(kafka.failures).toEqual([]);
  expect((await kafka.read()).join()).toBe(values.map((value) => `k=${value}`).join());
});

test('a commit flushes a cache that another cache has just filled', async () => {
  const kafka = await StreamsCluster.start();
  const keep = processor<number | null>((record, context) =>
    context
      .getStateStore<KeyValueStore<string, string>>('copy')
      .put(record.key(), `${record.value()}`),
  );
  await kafka.send([
    ['a', ''],
    ['a', ''],
    ['b', ''],
  ]);
  const streams = await kafka.running(
    (b) => {
      b.addStateStore(
        Stores.keyValueStoreBuilder(
          Stores.inMemoryKeyValueStore('copy'),
          text,
          text,
        ).withCachingEnabled(),
      );
      input(b).groupByKey().count().toStream().process(keep, 'copy');
    },
    { 'commit.interval.ms': 30_000 },
  );
  await kafka.pass(1000);
  await kafka.run(streams.close());
  expect(await kafka.read('app-copy-changelog')).toEqual(['a=2', 'b=1']);
});

test('the committed offset passes the marker of a transaction', async () => {
  const kafka = await StreamsCluster.start();
  await kafka.send([
    ['k', 'a'],
    ['k', 'b'],
  ]);
  await kafka.running((b) => [input(b).to('out'), input(b, 'out')], {
    'processing.guarantee': 'exactly_once_v2',
  });
  await kafka.pass(2000);
  expect(await kafka.committed('out')).toBe(3);
});

test('a closed window stays closed after a restart', async () => {
  const kafka = await StreamsCluster.start();
  const program: Program = (b) =>
    input(b)
      .groupByKey()
      .windowedBy(TimeWindows.ofSizeWithNoGrace(10))
      .reduce((x, y) => x + y)
      .toStream((key) => key.key())
      .to('out');
  for (const row of [
    ['k', 'a', 1],
    ['k', 'b', 50],
    ['k', 'late', 2],
  ] as const) {
    await kafka.send([row]);
    const streams = await kafka.running(program);
    await kafka.pass(500);
    await kafka.run(streams.close());
  }
  expect(await kafka.read()).toEqual(['k=a', 'k=b']);
});

test('a join of cached tables counts and deletes a key that changes in both before a commit', async () => {
  const kafka = await StreamsCluster.start({ a: 1, b: 1, out: 1 });
  await kafka.running(
    (b) =>
      b
        .table('a')
        .join(b.table('b'), () => 'row')
        .groupBy((_key, row) => KeyValue.pair('rows', row))
        .count()
        .toStream()
        .mapValues(String)
        .to('out'),
    { 'commit.interval.ms': 2000 },
  );
  for (const value of ['v', null]) {
    await kafka.send([
      ['k', value, 1, 'a'],
      ['k', value, 2, 'b'],
    ]);
    await kafka.pass(6000);
  }
  expect(await kafka.read()).toEqual(['rows=1', 'rows=0']);
});

test.each([
  ['time', Suppressed.untilTimeLimit<string>(10, BufferConfig.unbounded())],
  ['size', Suppressed.untilTimeLimit<string>(1000, BufferConfig.maxRecords(1))],
])('a join deletes a cached key that suppress forwards at its %s limit', async (_, suppressed) => {
  const kafka = await StreamsCluster.start({ left: 1, right: 1, out: 1 });
  await kafka.running(
    (b) =>
      b
        .table<string, string>('left')
        .suppress(suppressed)
        .join(b.table<string, string>('right'), (left, right) => left + right)
        .toStream()
        .filter((key) => key === 'k')
        .to('out'),
    { 'commit.interval.ms': 2000 },
  );
  const commit = async (...rows: readonly Row[]) => {
    await kafka.send(rows);
    await kafka.pass(6000);
  };
  await commit(['k', 'R', 1, 'right'], ['k', 'L', 2, 'left'], ['other', 'x', 50, 'left']);
  await commit(['k', null, 100, 'left']);
  await commit(['k', null, 150, 'right'], ['other', 'y', 200, 'left']);
  expect(await kafka.read()).toEqual(['k=LR', 'k=null']);
});
