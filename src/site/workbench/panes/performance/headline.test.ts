import { expect, test, vi } from 'vitest';
import { bestRowOf } from '../../../../course/model/perf/experiment-answer.ts';
import { experimentOf } from '../../../../course/model/perf/experiments.ts';
import { columnsOf } from './experiment-columns.tsx';
import { text } from './format.ts';
import { headlineOf } from './headline.ts';
import { experimentChartsOf } from './run-charts.ts';

vi.mock('virtual:brokerlab/course', () => ({ course: { texts: {} } }));

const runAt = (megabytesPerSecond, at = 0, more = {}) => ({
  kind: 'producer',
  command: `kafka-producer-perf-test.sh --topic perf-scratch-${at} --throughput -1 --producer-props batch.size=${at + 1}`,
  records: 900,
  steady: { megabytesPerSecond, recordsPerSecond: 1000 * megabytesPerSecond, p99: 5800 },
  diagnosis: { limit: 'hardware' },
  setup: {},
  ...more,
});

function said(...runs) {
  const experiment = experimentOf(runs);
  const { lead, evidence } = headlineOf(experiment, bestRowOf(experiment));
  return [lead, ...evidence].filter(Boolean).join(' ');
}

test.each([
  [[4.32, 4.48, 4.51], /^Changing batch.size makes no difference/],
  [[2, 4.48, 4.51], /batch.size=2.*No other value is clearly faster/],
  [[2, 3, 4.51], /batch.size=3.*best of the values/],
])('a sweep with %j MB/s', (speeds, expected) => {
  expect(said(...speeds.map((speed, at) => runAt(speed, at)))).toMatch(expected);
});

test('failed records come before a quota, and neither gets a verdict on speed', () => {
  const troubles = {
    failures: { count: 309, exception: 'TimeoutException' },
    throttle: { seconds: 4 },
  };
  expect(said(runAt(4, 0, troubles))).toBe(
    '309 records failed with TimeoutException. The brokers acknowledged 900. A quota throttled the producer for 4 s.',
  );
});

test('a slow consumer is named with both rates', () => {
  const slowConsumer = runAt(1, 0, { kind: 'consumer' });
  expect(said(runAt(4, 0, { slowConsumer }))).toMatch(/^The consumer falls behind.*1,000.*4,000/);
});

test('the number of other tools reads as words', () => {
  const beside = runAt(2, 0, { kind: 'consumer', setup: { producers: '1' } });
  expect(said(beside, runAt(4, 0, { kind: 'consumer' }))).toMatch(/^With no producers, /);
});

test('unthrottled trials have no chart of latency', () => {
  const charts = experimentChartsOf(experimentOf([runAt(2), runAt(4, 1)]), undefined, text);
  expect(charts.map(({ title }) => title)).toEqual(['Throughput']);
});

test('a row without a latency has a dash, and a table without any has no such column', () => {
  const p99Of = (...runs) =>
    columnsOf({ experiment: experimentOf(runs), text }).find(({ look }) => look === 'perf-p99');
  const without = (at) =>
    runAt(4, at, { steady: { megabytesPerSecond: 4, recordsPerSecond: 4000 } });
  const limited = runAt(4, 0, {
    command: runAt(4).command.replace('throughput -1', 'throughput 4000'),
  });
  expect(p99Of(limited, without(1)).cells.toSorted()).toEqual(['5,800', '–']);
  expect(p99Of(without(0), without(1))).toBeUndefined();
});
