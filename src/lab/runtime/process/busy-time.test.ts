import { expect, test } from 'vitest';
import { BusyTime } from './busy-time.ts';

test.each([
  { taskMs: 50, pauseMs: 450 },
  { taskMs: 0.05, pauseMs: 0.15 },
  { taskMs: 2, pauseMs: 0 },
])(
  'tasks of $taskMs ms with pauses of $pauseMs ms are counted within a tenth',
  ({ taskMs, pauseMs }) => {
    let [nowMs, reportedMs, realMs] = [0, 0, 0];
    const due = [];
    const busy = new BusyTime(
      { monotonicMs: () => nowMs },
      { soon: (task) => due.push(task) },
      (busyMs) => {
        reportedMs += busyMs;
      },
    );
    for (; nowMs < 5_000; nowMs += pauseMs) {
      busy.wake();
      nowMs += taskMs;
      realMs += taskMs;
      due.pop()?.();
    }
    expect(Math.abs(reportedMs / realMs - 1)).toBeLessThan(0.1);
  },
);
