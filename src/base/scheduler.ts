import type { Disposable } from './disposable.ts';

/** Port: timers and turns of the event loop. */
export interface Scheduler {
  /**
   * Runs `task` once after `delayMs` (0 or more), unless the result is disposed first. A delay above
   * `DELAY_MS_MAX` is shortened to it.
   */
  after(delayMs: number, task: () => void): Disposable;
  /** Runs `task` in a later turn of the event loop (Node: setImmediate), so that signals, sockets and timers are served first. */
  soon(task: () => void): void;
  /** See `nextPeriodMs`. Only for a host whose wake-ups are costly. */
  untilBeat?(intervalMs: number): number;
}

/** The longest delay that `setTimeout` supports: 24 days. With a longer one the timer would fire at once. */
export const DELAY_MS_MAX = 2_147_483_647;

/**
 * Returns the delay until the next run of periodic background work. The host may shorten it by up to a tenth, until
 * all such work runs on the same beat.
 */
export function nextPeriodMs(scheduler: Scheduler, intervalMs: number): number {
  return scheduler.untilBeat?.(intervalMs) ?? intervalMs;
}

/** Resolves after `delayMs`, or at once if `signal` aborts. */
export function sleep(scheduler: Scheduler, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const done = () => {
      timer.dispose();
      signal?.removeEventListener('abort', done);
      resolve();
    };
    const timer = scheduler.after(delayMs, done);
    signal?.addEventListener('abort', done);
  });
}

/** Resolves in a later turn of the event loop. A long loop awaits it about every 8 ms. */
export function nextTurn(scheduler: Scheduler): Promise<void> {
  return new Promise((resolve) => scheduler.soon(resolve));
}
