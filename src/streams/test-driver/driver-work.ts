import { StreamsException } from '../records/exceptions.ts';
import { forLater } from '../records/promises.ts';

/** Work that yields each promise that it waits for, and gets the promise's value back. */
export type Work = Generator<PromiseLike<unknown>, void, unknown>;

/** Runs the calls of a test driver one after the other, with or without waiting. */
export class DriverWork {
  hasFailed = false;
  /** True while `runNow` runs. */
  isSynchronous = false;
  /** Settles when all calls so far have ended. Rejects only with an error that no caller has got. */
  #last: Promise<void> = Promise.resolve();
  #openCalls = 0;

  /** Runs `work` up to its first promise, and the rest later. Returns true if it has ended. */
  begin(work: Work): boolean {
    try {
      const first = work.next();
      if (first.done !== true) this.#last = forLater(this.#finish(work, first.value));
      return first.done === true;
    } catch (error) {
      this.hasFailed = true;
      throw error;
    }
  }

  /** Throws StreamsException if the work needs a promise. */
  runNow(method: string, work: Work): void {
    this.isSynchronous = true;
    try {
      if (this.#openCalls === 0 && this.begin(work)) return;
    } finally {
      this.isSynchronous = false;
    }
    throw new StreamsException(
      `${method} cannot wait for a promise of the topology. Write: await ${method}Async(…)`,
    );
  }

  runInTurn(work: Work): Promise<void> {
    const result = this.#finish(work, this.#last);
    this.#last = result.catch(() => undefined);
    // A new promise, so that the host reports the error if the test does not await it.
    return result.then(() => undefined);
  }

  async #finish(work: Work, first: PromiseLike<unknown>): Promise<void> {
    this.#openCalls += 1;
    try {
      let step = work.next(await first);
      while (step.done !== true) step = work.next(await step.value);
    } catch (error) {
      this.hasFailed = true;
      throw error;
    } finally {
      this.#openCalls -= 1;
    }
  }
}
