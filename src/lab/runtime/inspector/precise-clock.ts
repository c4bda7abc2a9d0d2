import type { Clock } from '../../../base/clock.ts';
import { browserClock } from '../../../base/host/browser/browser-clock.ts';

/** How much a browser blurs its timers on a page that is not isolated. */
const blurMs = 0.1;
let originMs = performance.timeOrigin;

/**
 * Wall-clock time with fractions, so that the frames of different workers can be put in order.
 * `performance.now` drifts, and stops while a laptop sleeps, so `Date.now` keeps it in step.
 */
export const preciseClock: Clock = {
  ...browserClock,
  nowMs() {
    const earliestMs = Date.now() - blurMs;
    const elapsedMs = performance.now();
    const latestMs = Date.now() + 1 + blurMs;
    originMs = Math.min(Math.max(originMs, earliestMs - elapsedMs), latestMs - elapsedMs);
    return originMs + elapsedMs;
  },
};
