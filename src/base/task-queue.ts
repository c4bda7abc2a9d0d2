/** Runs asynchronous tasks one after another, in the order of the calls. */
export class TaskQueue {
  #last: Promise<unknown> = Promise.resolve();

  /** Starts `task` when the earlier ones have ended. Only this caller gets its failure. */
  run<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#last.then(task);
    this.#last = result.catch(() => undefined);
    return result;
  }

  /** Resolves when the tasks so far have ended. */
  async idle(): Promise<void> {
    await this.#last;
  }
}
