import type { Disposable } from '../../base/disposable.ts';
import type { Scheduler } from '../../base/scheduler.ts';

/** The timers of one process among several in virtual time. The process can pause or die. */
export class PausableScheduler implements Scheduler {
  readonly #scheduler: Scheduler;
  #held: (() => void)[] | undefined;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  after(delayMs: number, task: () => void): Disposable {
    let isDisposed = false;
    const timer = this.#scheduler.after(delayMs, () => this.#run(() => isDisposed || task()));
    const dispose = () => {
      isDisposed = true;
      timer.dispose();
    };
    return { dispose };
  }

  soon(task: () => void): void {
    this.#scheduler.soon(() => this.#run(task));
  }

  /** Holds all tasks back. Without `resume`, the process is as good as dead. */
  pause(): void {
    this.#held ??= [];
  }

  /** Runs what was due meanwhile. */
  resume(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const task of held) this.#scheduler.soon(task);
  }

  #run(task: () => void): void {
    if (this.#held === undefined) task();
    else this.#held.push(task);
  }
}
