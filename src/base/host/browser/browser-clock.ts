import type { Clock } from '../../clock.ts';

let wallMs = 0;
let monotonicMs = 0;

/**
 * The clock of a page or a worker. `monotonicMs` has a resolution of one millisecond: in Chromium `performance.now`
 * costs ten times as much as `Date.now`, and a producer asks for the time with each record.
 */
export const browserClock: Clock = {
  nowMs: () => Date.now(),
  monotonicMs() {
    const nowMs = Date.now();
    if (nowMs !== wallMs) {
      wallMs = nowMs;
      monotonicMs = performance.now();
    }
    return monotonicMs;
  },
};
