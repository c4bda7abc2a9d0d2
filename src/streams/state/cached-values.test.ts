import { expect, test } from 'vitest';
import { Grouped, Materialized, Serdes, SessionWindows, Stores } from '../public-api.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { text } from '../testing/text-driver.ts';

const bytesOf = (word) => new TextEncoder().encode(word);
const textOf = (bytes) => new TextDecoder().decode(bytes);
/** The cache reuses its array for short values of one length. */
const words = ['one', 'two', 'six'];

async function run(program) {
  const lab = await StreamsCluster.start();
  await lab.send(words.map((word) => [word, word]));
  const streams = await lab.running(program, { 'commit.interval.ms': 30_000 });
  await lab.pass(1000);
  await lab.run(streams.close());
}

test('a program can keep the byte arrays that it reads from a cached store', async () => {
  const kept = [];
  const supplier = Stores.inMemoryKeyValueStore('bytes');
  const keep = () => {
    let store = null;
    return {
      init: (context) => {
        store = context.getStateStore('bytes');
      },
      process(record) {
        store.put(record.key(), bytesOf(record.value()));
        kept.push(store.get(record.key()));
      },
    };
  };
  await run((builder) => {
    const store = Stores.keyValueStoreBuilder(supplier, text, Serdes.ByteArray());
    builder.addStateStore(store.withCachingEnabled());
    builder.stream('in').process(keep, 'bytes');
  });
  expect(kept.map(textOf)).toEqual(words);
});

test.for([
  ['a table', (grouped) => grouped],
  ['sessions', (grouped) => grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(60_000))],
])('a program can keep the byte arrays that the cache of %s forwards', async ([, windowed]) => {
  const kept = [];
  await run((builder) =>
    windowed(
      builder.stream('in').mapValues(bytesOf).groupByKey(Grouped.with(text, Serdes.ByteArray())),
    )
      .reduce((_, latest) => latest, Materialized.with(text, Serdes.ByteArray()))
      .toStream()
      .foreach((_key, bytes) => kept.push(bytes)),
  );
  expect(kept.map(textOf)).toEqual(words);
});
