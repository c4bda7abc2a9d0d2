import type { Scheduler } from '../../../base/scheduler.ts';
import { ControllerError } from '../../controller/controller.ts';

/** The default of `request.timeout.ms`. */
const WAIT_MS_MAX = 30_000;

/** How far the KRaft log is written to ZooKeeper, and the responses that wait for it. */
export class WrittenOffset {
  readonly #scheduler: Scheduler;
  /** A function that ends the wait → the awaited offset. */
  readonly #waiting = new Map<(error?: ControllerError) => void, number>();
  #value = -1;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  get value(): number {
    return this.#value;
  }

  advance(offset: number): void {
    this.#value = offset;
    for (const [end, awaited] of this.#waiting) if (awaited <= offset) end();
  }

  /** Rejects with ControllerError after 30 s, or after `resign`. */
  until(offset: number): Promise<void> {
    if (offset <= this.#value) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const end = (error?: ControllerError) => {
        timer.dispose();
        this.#waiting.delete(end);
        if (error === undefined) resolve();
        else reject(error);
      };
      const timer = this.#scheduler.after(WAIT_MS_MAX, () =>
        end(
          new ControllerError('REQUEST_TIMED_OUT', 'The change is not yet written to ZooKeeper.'),
        ),
      );
      this.#waiting.set(end, offset);
    });
  }

  resign(): void {
    for (const end of this.#waiting.keys())
      end(
        new ControllerError('NOT_CONTROLLER', 'This node is not the active controller any more.'),
      );
  }
}
