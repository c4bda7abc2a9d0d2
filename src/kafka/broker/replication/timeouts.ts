import type { Clock } from '../../../base/clock.ts';
import type { Disposable } from '../../../base/disposable.ts';
import type { Scheduler } from '../../../base/scheduler.ts';

/** Timeouts that end within the same 20 ms share one timer. */
const bucketMs = 20;

interface Bucket {
  readonly timer: Disposable;
  readonly tasks: Set<() => void>;
}

/**
 * Runs thousands of timeouts with few timers, like Kafka's hierarchical timing wheel. A timeout is never early and at
 * most 20 ms late.
 */
export class Timeouts implements Disposable {
  readonly #clock: Clock;
  readonly #scheduler: Scheduler;
  readonly #buckets = new Map<number, Bucket>();

  constructor(ports: { readonly clock: Clock; readonly scheduler: Scheduler }) {
    this.#clock = ports.clock;
    this.#scheduler = ports.scheduler;
  }

  /** Runs `task` after `timeoutMs`. Returns a function that cancels it. */
  add(timeoutMs: number, task: () => void): () => void {
    const nowMs = this.#clock.monotonicMs();
    const key = Math.ceil((nowMs + timeoutMs) / bucketMs);
    const tasks = (this.#buckets.get(key) ?? this.#open(key, nowMs)).tasks;
    // Wrap the task, because the same function may be added twice.
    const entry = () => task();
    tasks.add(entry);
    return () => {
      tasks.delete(entry);
      if (tasks.size === 0) this.#close(key, tasks);
    };
  }

  /** Like `add`, for a wait that recurs. Where the host has a beat, it gets its own timer, which `dispose` leaves alone. */
  addPeriodic(intervalMs: number, task: () => void): () => void {
    const delayMs = this.#scheduler.untilBeat?.(intervalMs);
    if (delayMs === undefined) return this.add(intervalMs, task);
    const timer = this.#scheduler.after(delayMs, task);
    return () => timer.dispose();
  }

  /** Cancels all timeouts. */
  dispose(): void {
    for (const { timer } of this.#buckets.values()) timer.dispose();
    this.#buckets.clear();
  }

  #open(key: number, nowMs: number): Bucket {
    const tasks = new Set<() => void>();
    const delayMs = Math.max(0, key * bucketMs - nowMs);
    const timer = this.#scheduler.after(delayMs, () => {
      this.#buckets.delete(key);
      for (const task of [...tasks]) {
        // An earlier task may have cancelled this one.
        if (tasks.delete(task)) task();
      }
    });
    const bucket = { timer, tasks };
    this.#buckets.set(key, bucket);
    return bucket;
  }

  #close(key: number, tasks: Set<() => void>): void {
    const bucket = this.#buckets.get(key);
    if (bucket?.tasks !== tasks) return;
    bucket.timer.dispose();
    this.#buckets.delete(key);
  }
}
