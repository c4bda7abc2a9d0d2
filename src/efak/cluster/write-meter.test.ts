import { expect, test } from 'vitest';
import type { ClusterChange } from './cluster-report.ts';
import type { ClusterSample } from './cluster-sample.ts';
import { WriteMeter } from './write-meter.ts';

const fenced: ClusterChange = { kind: 'broker-fenced', nodeId: 1 };

function sampleOf(atMs: number, offsets: Readonly<Record<string, number>>): ClusterSample {
  return {
    atMs,
    monotonicMs: atMs,
    leaderGoneAtMs: undefined,
    isAnswered: true,
    quorum: undefined,
    metadata: undefined,
    offsets: new Map(Object.entries(offsets)),
  };
}

/**
 * Simulates two partitions that are read twice a second. `perSample` has the records that each of
 * them gets.
 */
function write(perSample: readonly (readonly [number, number])[], troubleAt?: number) {
  const meter = new WriteMeter();
  let [a, b] = [0, 0];
  let sample = sampleOf(0, {});
  const events = perSample.flatMap(([moreInA, moreInB], at) => {
    [a, b] = [a + moreInA, b + moreInB];
    sample = sampleOf(at * 500, { 'a-0': a, 'b-0': b });
    return meter
      .take(sample, at === troubleAt ? [fenced] : [])
      .map((event) => ({ at: at * 500, ...event }));
  });
  return { events, rate: meter.report(sample)?.recordsPerSecond };
}

function times<T>(count: number, value: T): readonly T[] {
  return Array.from({ length: count }, () => value);
}

test('the rate is that of the last two seconds', () => {
  expect(write([...times(10, [50, 0] as const), ...times(2, [0, 0] as const)]).rate).toBe(50);
  expect(write(times(10, [50, 10] as const)).rate).toBe(120);
  expect(write([[50, 50]]).rate).toBeUndefined();
});

test('partitions that stood still after a failure are told with the longest time, when they go on', () => {
  const { events } = write(
    [...times(6, [10, 10] as const), ...times(8, [0, 0] as const), [10, 0], [10, 10], [10, 10]],
    8,
  );
  expect(events).toEqual([
    { at: 7_000, kind: 'writes-go-on', partitions: 1, example: 'a-0', afterMs: 4_500 },
    { at: 7_500, kind: 'writes-go-on', partitions: 1, example: 'b-0', afterMs: 5_000 },
  ]);
});

test('a pause of the producer’s own, and a line typed now and then, are not told', () => {
  const pause = [...times(6, [10, 10] as const), ...times(8, [0, 0] as const), [10, 10] as const];
  expect(write(pause).events).toEqual([]);
  const typed = [[0, 0], [1, 0], ...times(8, [0, 0]), [1, 0], ...times(8, [0, 0]), [1, 0]] as const;
  expect(write(typed as readonly (readonly [number, number])[], 12).events).toEqual([]);
});

test('a partition whose leader does not answer stands still and is missing from the count', () => {
  const meter = new WriteMeter();
  for (let at = 0; at < 4; at++) {
    meter.take(sampleOf(at * 500, { 'a-0': at * 10, 'b-0': at * 10 }), []);
  }
  const alone = sampleOf(2_000, { 'b-0': 40 });
  meter.take(alone, [{ kind: 'leader-lost', nodeId: 1, epoch: 3 }]);
  expect(meter.report(alone)?.partitions).toBe(1);
  const back = sampleOf(12_000, { 'a-0': 90, 'b-0': 50 });
  for (let at = 5; at < 24; at++) meter.take(sampleOf(at * 500, { 'b-0': 40 + at }), []);
  expect(meter.take(back, [])).toEqual([
    { kind: 'writes-go-on', partitions: 1, example: 'a-0', afterMs: 10_500 },
  ]);
});

test.each([
  [9_000, [8_000]],
  [3_300_000, []],
])('writes that resume at %i ms after a failure count as the pauses %j', (resumeMs, pauses) => {
  const meter = new WriteMeter();
  const take = (monotonicMs, offset, changes = []) =>
    meter.take({ monotonicMs, offsets: new Map([['orders-0', offset]]) }, changes);
  for (const at of [0, 500, 1_000]) take(at, at);
  take(1_500, 1_000, [{ kind: 'broker-fenced' }]);
  take(resumeMs - 500, 1_000);
  expect(take(resumeMs, 2_000).map(({ afterMs }) => afterMs)).toEqual(pauses);
});
