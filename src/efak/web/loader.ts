export interface LoadHandlers<T> {
  load(): Promise<T>;
  onLoaded(answer: T): void;
  onFailed(error: unknown): void;
}

/** Runs one request at a time, so that a slow response is never dropped for a newer request. */
export class Loader<T> {
  readonly #handlers: LoadHandlers<T>;
  #isLoading = false;
  #isWanted = false;
  #isDisposed = false;

  constructor(handlers: LoadHandlers<T>) {
    this.#handlers = handlers;
  }

  /** Loads now, or once more after the running request. */
  refresh(): void {
    this.#isWanted = true;
    if (!this.#isLoading) void this.#run();
  }

  dispose(): void {
    this.#isDisposed = true;
  }

  async #run(): Promise<void> {
    const { load, onLoaded, onFailed } = this.#handlers;
    this.#isLoading = true;
    while (this.#isWanted && !this.#isDisposed) {
      this.#isWanted = false;
      try {
        const answer = await load();
        if (!this.#isDisposed) onLoaded(answer);
      } catch (error) {
        if (!this.#isDisposed) onFailed(error);
      }
    }
    this.#isLoading = false;
  }
}
