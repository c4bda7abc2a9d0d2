import { expect, test } from 'vitest';
import { Materialized, type Metric, type MetricName, Named } from '../public-api.ts';
import { StreamsCluster } from '../testing/streams-cluster.ts';
import { input, type Program, TextDriver } from '../testing/text-driver.ts';

const program: Program = (b) => {
  input(b).groupByKey().count(Named.as('count'), Materialized.as('counts'));
  b.globalTable('global', Materialized.as('everywhere'));
};

/** Returns the values by group, processor and name. */
function valuesOf(metrics: ReadonlyMap<MetricName, Metric>) {
  return Object.fromEntries(
    [...metrics].map(([name, metric]) => [
      [name.group(), name.tags()['processor-node-id'], name.name()].filter(Boolean).join(' '),
      metric.metricValue(),
    ]),
  );
}

test('metrics count what the instance, its threads, tasks, processors and clients have done', async () => {
  const kafka = await StreamsCluster.start({ in: 1, global: 1 });
  await kafka.send([
    ['a', 'x'],
    ['a', 'y'],
    [null, 'z'],
  ]);
  const streams = await kafka.running(program);
  await kafka.pass(1000);
  expect(valuesOf(streams.metrics())).toMatchObject({
    'stream-metrics state': 'RUNNING',
    'stream-metrics alive-stream-threads': 1,
    'stream-thread-metrics process-total': 3,
    'stream-thread-metrics commit-total': 1,
    'stream-thread-metrics task-created-total': 1,
    'stream-task-metrics dropped-records-total': 1,
    'stream-processor-node-metrics count process-total': 3,
    'consumer-fetch-manager-metrics records-consumed-total': 3,
  });
  await kafka.run(streams.close());
  expect(valuesOf(streams.metrics())['stream-metrics alive-stream-threads']).toBe(0);
});

test('the test driver counts dropped records', () => {
  const driver = new TextDriver(program).pipe([null, 'x']);
  expect(valuesOf(driver.metrics())['stream-task-metrics dropped-records-total']).toBe(1);
});

test('a restore listener follows global stores and changelogs', async () => {
  const kafka = await StreamsCluster.start({ in: 1, global: 1 });
  await kafka.send([
    ['a', 'x'],
    ['b', 'y'],
    ['g', 'z', 1, 'global'],
  ]);
  const first = await kafka.running(program);
  await kafka.pass(1000);
  await kafka.run(first.close());

  const events: string[] = [];
  const note =
    (event: string) =>
    ({ topic }: { topic: string }, ...rest: unknown[]) =>
      events.push([event, topic, ...rest].join(' '));
  const second = kafka.instance(program);
  second.setGlobalStateRestoreListener({
    onRestoreStart: note('start'),
    onBatchRestored: note('batch'),
    onRestoreEnd: note('end'),
  });
  await kafka.run(second.start());
  await kafka.cluster.until(() => second.state() === 'RUNNING');
  expect(events).toEqual([
    'start global everywhere 0 1',
    'batch global everywhere 0 1',
    'end global everywhere 1',
    'start app-counts-changelog counts 0 2',
    'batch app-counts-changelog counts 1 2',
    'end app-counts-changelog counts 2',
  ]);
  expect(() => second.setGlobalStateRestoreListener({})).toThrow(/before calling start/);
});
