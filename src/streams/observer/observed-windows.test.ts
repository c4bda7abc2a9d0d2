import { expect, test } from 'vitest';
import { readTextFile } from '../../base/file-system.ts';
import { MemoryFileSystem } from '../../base/host/virtual/memory-file-system.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { programs } from '../../kafka/tools/programs.ts';
import { ToolMachine } from '../../kafka/tools/testing/tool-run.ts';
import { Duration, KeyValue, Serdes, StreamsBuilder, TimeWindows } from '../public-api.ts';
import { type Observation, observationFolder } from './observation.ts';
import { ObservedStreams } from './observed-streams.ts';

function countPerMinute(): StreamsBuilder {
  const builder = new StreamsBuilder();
  builder
    .stream<string, string>('sales')
    .groupBy((_key, sale) => sale.split(' ')[1])
    .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(10)))
    .count()
    .toStream()
    .map((key, count) => KeyValue.pair(key.key(), `${key.window().start()} ${key.key()} ${count}`))
    .to('counts');
  return builder;
}

test('observed windows have the counts that a consumer reads, and the records that the log calls expired', async () => {
  const cluster = await startTestCluster();
  const tool = async (line: string, stdin = '') => {
    const [name = '', ...args] = `${line} --bootstrap-server worker1:9092`.split(' ');
    return (await new ToolMachine(cluster).run(await programs[name]!(), args, { stdin })).stdout;
  };
  await tool('kafka-topics.sh --create --topic counts');
  const sales = ['10 tea', '65 tea', '50 tea', '70 cake', '55 tea'];
  await tool('kafka-console-producer.sh --topic sales', `${sales.join('\n')}\n`);

  const files = new MemoryFileSystem({ clock: cluster.clock });
  const hold = () => ({ dispose: () => {} });
  const logged: string[] = [];
  const logger = { log: (_level: string, _source: string, line: string) => void logged.push(line) };
  const program = { print: () => {}, keepAlive: hold, onShutdown: hold, fail: () => {}, logger };
  const streams = new ObservedStreams(
    { ...cluster.client('app'), ...program, files, pid: 7 },
    countPerMinute().build(),
    {
      'application.id': 'sales',
      'bootstrap.servers': cluster.bootstrap,
      'default.key.serde': Serdes.String(),
      'default.value.serde': Serdes.String(),
      'default.timestamp.extractor': ({ value }) => Number.parseInt(String(value), 10) * 1000,
      'statestore.cache.max.bytes': 0,
    },
  );
  await cluster.run(streams.start());
  await cluster.scheduler.advance(10_000);
  const [file] = await files.list(observationFolder);
  const text = await readTextFile(files, `${observationFolder}/${file?.name}`);
  const { events, ...clock } = (JSON.parse(text) as Observation).windows[0]!;
  expect(clock).toEqual({ task: '1_0', streamTimeMs: 70_000, graceMs: 10_000 });

  const counted = events.filter(({ isLate }) => !isLate);
  expect(counted.map(({ startMs, key, result }) => `${startMs} ${key} ${result}\n`).join('')).toBe(
    await tool('kafka-console-consumer.sh --topic counts --from-beginning --timeout-ms 2000'),
  );
  const late = events.filter(({ isLate }) => isLate);
  expect(late).toMatchObject([{ timestampMs: 55_000, startMs: 0, endMs: 60_000 }]);
  expect(logged.filter((line) => line.includes('expired window'))).toEqual([
    expect.stringContaining('timestamp=[55000] window=[0,60000)'),
  ]);
  await cluster.run(streams.close());
});

test('the observed windows of a cogroup have the records of all its streams', async () => {
  const cluster = await startTestCluster();
  const produce = await programs['kafka-console-producer.sh']!();
  for (const topic of ['sales', 'returns']) {
    const args = `--bootstrap-server worker1:9092 --topic ${topic} --property parse.key=true`;
    await new ToolMachine(cluster).run(produce, args.split(' '), { stdin: `${topic}\t1\n` });
  }
  const builder = new StreamsBuilder();
  const grouped = (topic: string) => builder.stream<string, string>(topic).groupByKey();
  const append = (_key: string, value: string, all: string) => all + value;
  grouped('sales')
    .cogroup(append)
    .cogroup(grouped('returns'), append)
    .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofMinutes(1)))
    .aggregate(() => '');
  const files = new MemoryFileSystem({ clock: cluster.clock });
  const hold = () => ({ dispose: () => {} });
  const program = { print: () => {}, keepAlive: hold, onShutdown: hold, fail: () => {} };
  const streams = new ObservedStreams(
    { ...cluster.client('app'), ...program, files, pid: 7 },
    builder.build(),
    {
      'application.id': 'sales',
      'bootstrap.servers': cluster.bootstrap,
      'default.key.serde': Serdes.String(),
      'default.value.serde': Serdes.String(),
    },
  );
  await cluster.run(streams.start());
  await cluster.scheduler.advance(10_000);
  const [file] = await files.list(observationFolder);
  const text = await readTextFile(files, `${observationFolder}/${file?.name}`);
  const { events } = (JSON.parse(text) as Observation).windows[0]!;
  expect(events.map(({ key }) => key).sort()).toEqual(['returns', 'sales']);
  await cluster.run(streams.close());
});
