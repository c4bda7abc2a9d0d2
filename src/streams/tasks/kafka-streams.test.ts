import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { SeededRandom } from '../../base/host/virtual/seeded-random.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { TransactionAdmin } from '../../kafka/client/admin/transaction-admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import { Consumed, Materialized, Produced } from '../dsl/settings.ts';
import { StreamsBuilder } from '../dsl/streams-builder.ts';
import { EmitStrategy, TimeWindows } from '../dsl/windows.ts';
import { Serdes } from '../records/serdes.ts';
import { QueryableStoreTypes, StoreQueryParameters } from '../state/queryable-store-types.ts';
import {
  LogAndContinueExceptionHandler,
  LogAndFailExceptionHandler,
} from './exception-handlers.ts';
import { StreamsClient } from './kafka-streams.ts';
import type { StreamsProperties } from './streams-config.ts';

const bootstrap = { 'bootstrap.servers': 'worker1:9092' };
let cluster: TestCluster;
const failures: unknown[] = [];

beforeEach(async () => {
  failures.length = 0;
  cluster = await startTestCluster();
});
afterEach(() => {
  expect(failures).toEqual([]);
});

function wordCount() {
  const builder = new StreamsBuilder();
  builder
    .stream<string, string>('inputTopic')
    .flatMapValues((line) => line.toLowerCase().split(/\W+/))
    .groupBy((_key, word) => word)
    .count(Materialized.as('word-counts'))
    .toStream()
    .to('outputTopic', Produced.with(Serdes.String(), Serdes.Long()));
  return builder.build();
}

function application(
  machine: string,
  more: Partial<StreamsProperties> = {},
  topology = wordCount(),
): StreamsClient {
  const host = {
    ...cluster.client(machine),
    random: new SeededRandom(machine.length * 100 + Number(machine.at(-1)) || 1),
    print: () => {},
    keepAlive: () => ({ dispose: () => {} }),
    onShutdown: () => ({ dispose: () => {} }),
    fail: (error: unknown) => failures.push(error),
  };
  return new StreamsClient(host, topology, {
    'application.id': 'streams-wordcount',
    ...bootstrap,
    'default.key.serde': Serdes.String(),
    'default.value.serde': Serdes.String(),
    'statestore.cache.max.bytes': 0,
    ...more,
  });
}

async function createTopics(partitionCount = 1): Promise<Admin> {
  const admin = Admin.create(cluster.client('admin'), bootstrap);
  for (const name of ['inputTopic', 'outputTopic']) {
    await cluster.run(
      admin.createTopic({ name, partitionCount, replicationFactor: 1, configs: {} }),
    );
  }
  return admin;
}

async function produce(...lines: string[]): Promise<void> {
  const producer = new Producer(cluster.client('producer'), bootstrap);
  for (const line of lines) {
    const value = new TextEncoder().encode(line);
    await cluster.run(producer.sendAndWait({ topic: 'inputTopic', value }));
  }
  await cluster.run(producer.close());
}

const bytes = (text: string) => new TextEncoder().encode(text);

/** Waits until the output topic has `count` records. Returns them as `word count`. */
async function outputs(count: number): Promise<string[]> {
  return (await outputRecords(count)).map(({ key, value }) => {
    const word = Serdes.String().deserializer().deserialize('', key);
    return `${word} ${Serdes.Long().deserializer().deserialize('', value)}`;
  });
}

/** The same for values that are text. */
async function values(count: number): Promise<string[]> {
  const records = await outputRecords(count);
  return records.map(({ value }) => new TextDecoder().decode(value ?? undefined));
}

async function outputRecords(count: number) {
  const isolation = { 'isolation.level': 'read_committed' };
  const consumer = new Consumer(cluster.client('reader'), { ...bootstrap, ...isolation });
  const partitions = await cluster.run(consumer.partitionsFor('outputTopic'));
  consumer.assign(partitions);
  consumer.seekTo('earliest');
  const found: { readonly key: Uint8Array | null; readonly value: Uint8Array | null }[] = [];
  while (found.length < count) {
    for (const { records } of await cluster.run(consumer.poll(60_000))) found.push(...records);
  }
  await cluster.run(consumer.close());
  return found;
}

describe('KafkaStreams against a broker', () => {
  test('counts words, and makes internal topics with the names and configurations of Java', async () => {
    const admin = await createTopics();
    const streams = application('app');
    await cluster.run(streams.start());
    await produce('hello kafka', 'hello streams');
    expect(await outputs(4)).toEqual(['hello 1', 'kafka 1', 'hello 2', 'streams 1']);
    expect(streams.state()).toBe('RUNNING');
    const store = 'streams-wordcount-word-counts';
    const names = (await cluster.run(admin.listTopics())).map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining([`${store}-repartition`, `${store}-changelog`]));
    const [config] = await cluster.run(
      new ConfigAdmin(admin).describe([{ type: 'topic', name: `${store}-changelog` }]),
    );
    const policy = config?.find(({ name }) => name === 'cleanup.policy');
    expect(policy?.value).toBe('compact');
    await cluster.run(streams.close());
    expect(streams.state()).toBe('NOT_RUNNING');
  });

  test('goes on from its changelog and its committed offsets after a restart', async () => {
    await createTopics();
    const first = application('app');
    await cluster.run(first.start());
    await produce('a b a');
    await outputs(3);
    await cluster.run(first.close());
    const second = application('app');
    await cluster.run(second.start());
    await produce('a');
    expect(await outputs(4)).toEqual(['a 1', 'b 1', 'a 2', 'a 3']);
    await cluster.run(second.close());
  });

  test('with a cache shows nothing until it commits, then one update for each word', async () => {
    await createTopics();
    const streams = application('app', { 'statestore.cache.max.bytes': 10_000_000 });
    const startMs = cluster.clock.monotonicMs();
    await cluster.run(streams.start());
    await produce('a b a a');
    expect(await outputs(2)).toEqual(['b 1', 'a 3']);
    expect(cluster.clock.monotonicMs() - startMs).toBeGreaterThanOrEqual(30_000);
    await cluster.run(streams.close());
  });

  test('two instances share the partitions, and one takes over from the other', async () => {
    await createTopics(4);
    const [one, two] = [application('app1'), application('app2')];
    await cluster.run(one.start());
    await cluster.run(two.start());
    await cluster.until(() => one.tasks.length === 4 && two.tasks.length === 4);
    await produce('a b c d e f');
    expect((await outputs(6)).toSorted()).toEqual(['a 1', 'b 1', 'c 1', 'd 1', 'e 1', 'f 1']);
    await cluster.run(one.close());
    await cluster.until(() => two.tasks.length === 8);
    await produce('a b c d e f');
    expect((await outputs(12)).toSorted().filter((line) => line.endsWith('2'))).toHaveLength(6);
    await cluster.run(two.close());
  });

  test('shows its stores, and says which instance has a key', async () => {
    await createTopics(4);
    const instances = ['app1', 'app2'].map((name) =>
      application(name, { 'application.server': `${name}:8080` }),
    );
    for (const instance of instances) await cluster.run(instance.start());
    await cluster.until(() => instances.every(({ tasks }) => tasks.length === 4));
    await produce('a b c d e f a');
    await outputs(7);
    const text = Serdes.String().serializer();
    const query = StoreQueryParameters.fromNameAndType(
      'word-counts',
      QueryableStoreTypes.keyValueStore<string, number>(),
    );
    for (const word of 'abcdef') {
      const [host] = instances.flatMap(
        (each) => each.queryMetadataForKey('word-counts', word, text)?.activeHost().host() ?? [],
      );
      const counts = instances.map((each) => each.store(query).get(word));
      const expected = word === 'a' ? 2 : 1;
      expect(counts).toEqual(host === 'app1' ? [expected, null] : [null, expected]);
    }
    const views = instances.map((each) => [...each.store(query).all()]);
    expect(
      views
        .flat()
        .map(({ key, value }) => `${key}${value}`)
        .toSorted(),
    ).toEqual(['a2', 'b1', 'c1', 'd1', 'e1', 'f1']);
    const [first] = instances;
    const unknown = StoreQueryParameters.fromNameAndType('counts', query.type);
    expect(() => first?.store(unknown)).toThrow('It has: word-counts');
    for (const instance of instances) await cluster.run(instance.close());
    expect(() => first?.store(query)).toThrow('KafkaStreams is not running. State is NOT_RUNNING.');
  });

  test('tasks that stay keep their state in memory when another instance joins', async () => {
    await createTopics(4);
    const one = application('app1');
    await cluster.run(one.start());
    await cluster.until(() => one.tasks.length === 8);
    const before = new Set(one.tasks);
    const two = application('app2');
    await cluster.run(two.start());
    await cluster.until(() => one.tasks.length === 4 && two.tasks.length === 4);
    expect(one.tasks.every((task) => before.has(task))).toBe(true);
    await produce('a b c d e f');
    await outputs(6);
    await cluster.run(one.close());
    await cluster.run(two.close());
  });

  test('exactly once: commits every 100 ms, in transactions', async () => {
    const admin = await createTopics();
    const streams = application('app', { 'processing.guarantee': 'exactly_once_v2' });
    await cluster.run(streams.start());
    await produce('a b a');
    expect(await outputs(3)).toEqual(['a 1', 'b 1', 'a 2']);
    await cluster.scheduler.advance(200);
    const transactions = new TransactionAdmin(admin);
    const listed = await cluster.run(transactions.list({}));
    expect(listed.map(({ transactionalId, state }) => [transactionalId, state])).toEqual([
      [expect.stringMatching(/^streams-wordcount-[0-9a-f-]{36}-1$/), 'CompleteCommit'],
    ]);
    await cluster.run(streams.close());
  });

  test('exactly once: after an error of the program, a restart goes on at once', async () => {
    await createTopics();
    let isBroken = true;
    const topology = () => {
      const builder = new StreamsBuilder();
      builder
        .stream<string, string>('inputTopic')
        .mapValues((line) => {
          if (isBroken && line === 'two') throw new RangeError('broken');
          return line.toUpperCase();
        })
        .to('outputTopic');
      return builder.build();
    };
    const properties = { 'processing.guarantee': 'exactly_once_v2' } as const;
    await produce('one', 'two', 'three');
    const first = application('app1', properties, topology());
    await cluster.run(first.start());
    await cluster.until(() => first.state() === 'ERROR');
    expect(String(failures.splice(0))).toContain('broken');
    isBroken = false;
    const startMs = cluster.clock.monotonicMs();
    const second = application('app2', properties, topology());
    await cluster.run(second.start());
    expect(await values(3)).toEqual(['ONE', 'TWO', 'THREE']);
    expect(cluster.clock.monotonicMs() - startMs).toBeLessThan(5000);
    await cluster.run(second.close());
  });

  test('a commit interval beyond the transaction timeout is refused', () => {
    const properties = { 'processing.guarantee': 'exactly_once_v2', 'commit.interval.ms': 30_000 };
    expect(() => application('app', properties as Partial<StreamsProperties>)).toThrow(
      'Set commit.interval.ms to at most 10000',
    );
  });

  test('reads a table before the records that are joined with it, when both are there', async () => {
    await createTopics();
    const admin = Admin.create(cluster.client('admin'), bootstrap);
    const prices = { name: 'prices', partitionCount: 1, replicationFactor: 1, configs: {} };
    await cluster.run(admin.createTopic(prices));
    const producer = new Producer(cluster.client('producer'), bootstrap);
    const send = (topic: string, value: string, timestamp: number) =>
      cluster.run(
        producer.sendAndWait({ topic, key: bytes('tea'), value: bytes(value), timestamp }),
      );
    for (let i = 1; i <= 20; i++) await send('inputTopic', `order ${i}`, 1000 * i + 500);
    for (let i = 1; i <= 20; i++) await send('prices', `${i}`, 1000 * i);
    await cluster.run(producer.close());
    const builder = new StreamsBuilder();
    builder
      .stream<string, string>('inputTopic')
      .leftJoin(builder.table<string, string>('prices'), (order, price) => `${order}: ${price}`)
      .to('outputTopic');
    const streams = application('app', {}, builder.build());
    await cluster.run(streams.start());
    const texts = await values(20);
    expect(texts).toEqual(Array.from({ length: 20 }, (_, i) => `order ${i + 1}: ${i + 1}`));
    await cluster.run(streams.close());
  });

  test.each(['LogAndFail', 'LogAndContinue'])(
    '%sExceptionHandler decides about a record that cannot be read',
    async (name) => {
      await createTopics();
      const handler =
        name === 'LogAndFail' ? LogAndFailExceptionHandler : LogAndContinueExceptionHandler;
      const builder = new StreamsBuilder();
      builder
        .stream('inputTopic', Consumed.with(Serdes.String(), Serdes.Integer()))
        .mapValues((value) => `${value}`)
        .to('outputTopic');
      const properties = { 'default.deserialization.exception.handler': handler };
      const streams = application('app', properties, builder.build());
      await cluster.run(streams.start());
      await produce('four', 'no number');
      if (name === 'LogAndContinue') {
        expect(await values(1)).toEqual([String(new DataView(bytes('four').buffer).getInt32(0))]);
        await cluster.run(streams.close());
        return;
      }
      await produce('no number');
      await cluster.until(() => streams.state() === 'ERROR');
      expect(String(failures.splice(0))).toContain('LogAndContinueExceptionHandler');
    },
  );

  test('names the missing source topic and the command that creates it', async () => {
    const streams = application('app');
    await expect(cluster.run(streams.start())).rejects.toThrow(
      /missing: inputTopic.*\n {2}kafka-topics.sh --bootstrap-server worker1:9092 --create --topic inputTopic/,
    );
    expect(streams.state()).toBe('ERROR');
  });
});

test('tasks keep running while a rebalance waits for an instance that is cut off', async () => {
  await createTopics();
  const builder = new StreamsBuilder();
  builder.stream('inputTopic').to('outputTopic');
  const topology = builder.build();
  const start = async (machine: string) => {
    const streams = application(machine, {}, topology);
    await cluster.run(streams.start());
    return streams;
  };
  const one = await start('app1');
  await cluster.until(() => one.state() === 'RUNNING');
  const two = await start('app2');
  await cluster.until(() => two.state() === 'RUNNING' && one.state() === 'RUNNING');
  cluster.network.cut('app2', 'worker1');
  await start('app3');
  await cluster.until(() => one.state() === 'REBALANCING');
  await produce('a', 'b');
  expect(await values(2)).toEqual(['a', 'b']);
  expect(one.state()).toBe('REBALANCING');
});

test('a restart does not forward the final result of a window again', async () => {
  await createTopics();
  const builder = new StreamsBuilder();
  builder
    .stream<string, string>('inputTopic')
    .groupBy((_key, word) => word)
    .windowedBy(TimeWindows.ofSizeWithNoGrace(1000))
    .emitStrategy(EmitStrategy.onWindowClose())
    .count()
    .toStream((key) => key.key())
    .to('outputTopic', Produced.with(Serdes.String(), Serdes.Long()));
  const topology = builder.build();
  for (const word of ['a', 'b', 'c', 'd']) {
    const streams = application('app', {}, topology);
    await cluster.run(streams.start());
    await cluster.until(() => streams.state() === 'RUNNING');
    await produce(word);
    await cluster.scheduler.advance(2000);
    await cluster.run(streams.close());
  }
  expect(await outputs(3)).toEqual(['a 1', 'b 1', 'c 1']);
});

test('commits delete processed records from repartition topics, and from no others', async () => {
  const admin = await createTopics();
  await cluster.run(application('app').start());
  await produce('a b a');
  await outputs(3);
  const topics = ['inputTopic', 'streams-wordcount-word-counts-repartition'];
  const earliest = topics.map((topic) => ({ topic, partition: 0, timestamp: -2 }));
  const starts = async () =>
    (await cluster.run(admin.listOffsets(earliest))).map(({ offset }) => offset);
  expect(await starts()).toEqual([0, 0]);
  await cluster.scheduler.advance(35_000);
  expect(await starts()).toEqual([0, 3]);
});

test('SHUTDOWN_APPLICATION stops all instances', async () => {
  await createTopics();
  const builder = new StreamsBuilder();
  builder.stream<string, string>('inputTopic').foreach((_key, line) => JSON.parse(line));
  const topology = builder.build();
  const instances = ['app1', 'app2'].map((machine) => application(machine, {}, topology));
  for (const each of instances) {
    each.setUncaughtExceptionHandler(() => 'SHUTDOWN_APPLICATION');
    await cluster.run(each.start());
    await cluster.until(() => each.state() === 'RUNNING');
  }
  await produce('{');
  await cluster.until(() => instances.every((each) => each.state() === 'ERROR'));
  expect(failures.splice(0).map(String).sort()).toEqual([
    expect.stringContaining('requested SHUTDOWN_APPLICATION'),
    expect.stringContaining('Exception caught in process'),
  ]);
});

test('a source with the reset policy latest skips old records, until it has committed an offset', async () => {
  await createTopics();
  const builder = new StreamsBuilder();
  const consumed = Consumed.with(Serdes.String(), Serdes.String()).withOffsetResetPolicy('latest');
  builder.stream('inputTopic', consumed).to('outputTopic');
  const topology = builder.build();
  for (const run of [1, 2]) {
    await produce(`before ${run}`);
    const streams = application('app', {}, topology);
    await cluster.run(streams.start());
    await cluster.scheduler.advance(5000);
    await produce(`during ${run}`);
    await cluster.scheduler.advance(1000);
    await cluster.run(streams.close());
  }
  expect(await values(3)).toEqual(['during 1', 'before 2', 'during 2']);
});

test('a task that waits for one partition buffers few records of the other', async () => {
  await createTopics();
  await produce(...'abcdef');
  const builder = new StreamsBuilder();
  builder.stream(['inputTopic', 'outputTopic']).foreach(() => {});
  const settings = {
    'max.task.idle.ms': 60_000,
    'max.poll.records': 1,
    'buffered.records.per.partition': 2,
  };
  const streams = application('app', settings, builder.build());
  await cluster.run(streams.start());
  await cluster.scheduler.advance(5000);
  expect(streams.tasks[0]?.waitingRecords('inputTopic', 0)).toBe(2);
});

test.each([
  ['at once', (text: string | null) => text],
  ['later', async (text: string | null) => text],
])('an optimized table whose source reads %s has its values after a restart', async (_, pass) => {
  await createTopics();
  const text = Serdes.String();
  const deserialize = (topic: string, data: Uint8Array | null) => {
    const value = text.deserializer().deserialize(topic, data);
    if (value === 'poison') throw new Error('unreadable');
    return pass(value);
  };
  const producer = new Producer(cluster.client('producer'), bootstrap);
  for (const row of ['a=42', 'b=007x', 'a=poison', 'c=1', 'c', 'd=last']) {
    const [key = null, value = null] = row.split('=').map(bytes);
    await cluster.run(producer.sendAndWait({ topic: 'inputTopic', key, value }));
  }
  await cluster.run(producer.close());
  const settings = {
    'topology.optimization': 'all',
    'default.deserialization.exception.handler': LogAndContinueExceptionHandler,
  };
  for (const run of ['processed', 'restored']) {
    const builder = new StreamsBuilder();
    const source = Consumed.with(text, Serdes.serdeFrom(text.serializer(), { deserialize }));
    const own = Materialized.as('codes').withKeySerde(Serdes.JSON()).withValueSerde(Serdes.JSON());
    builder.table('inputTopic', source, own);
    const streams = application('app', settings, builder.build(settings));
    await cluster.run(streams.start());
    await cluster.scheduler.advance(10_000);
    const query = StoreQueryParameters.fromNameAndType(
      'codes',
      QueryableStoreTypes.keyValueStore(),
    );
    const rows = [...streams.store(query).all()].map(({ key, value }) => [key, value]);
    expect(Object.fromEntries(rows), run).toEqual({ a: '42', b: '007x', d: 'last' });
    await cluster.run(streams.close());
  }
});
