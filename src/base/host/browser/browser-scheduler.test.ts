import { afterEach, expect, test, vi } from 'vitest';
import { nextPeriodMs } from '../../scheduler.ts';
import { BrowserScheduler } from './browser-scheduler.ts';

afterEach(() => vi.restoreAllMocks());

/** Returns the times of 30 runs of a periodic task. `lagMs` passes between a run and the start of the next wait. */
function runsOf({ intervalMs, startMs, lagMs }) {
  const scheduler = new BrowserScheduler();
  let nowMs = startMs;
  vi.spyOn(Date, 'now').mockImplementation(() => nowMs);
  const runs = Array.from({ length: 30 }, () => {
    nowMs += lagMs;
    nowMs += nextPeriodMs(scheduler, intervalMs);
    return nowMs;
  });
  scheduler.close();
  return runs;
}

const gapsOf = (runs) => runs.slice(1).map((atMs, at) => atMs - runs[at]);

test.for([500, 2_000, 5_000])(
  'work every %i ms finds the beat, and keeps its interval',
  (intervalMs) => {
    for (const startMs of [1_000, 1_001, 1_250, 1_497, 1_499]) {
      for (const lagMs of [-1, 0, 3, 20]) {
        const runs = runsOf({ intervalMs, startMs, lagMs });
        expect(runs.at(-1) % 500).toBe(0);
        expect(gapsOf(runs).slice(-5)).toEqual(Array(5).fill(intervalMs));
        expect(Math.min(...gapsOf(runs))).toBeGreaterThanOrEqual(
          0.9 * intervalMs + Math.min(0, lagMs),
        );
      }
    }
  },
);

test('an interval that is no multiple of the beat stays as it is', () => {
  const runs = runsOf({ intervalMs: 300, startMs: 1_234, lagMs: 0 });
  expect(new Set(gapsOf(runs))).toEqual(new Set([300]));
});
