/**
 * Lets one flush of a folder serve all callers who came while the one before it ran. A running flush
 * cannot serve them, because it may have started before their change.
 */
export class SharedFlushes {
  readonly #flush: (path: string) => Promise<void>;
  readonly #running = new Map<string, Promise<void>>();
  readonly #next = new Map<string, Promise<void>>();

  constructor(flush: (path: string) => Promise<void>) {
    this.#flush = flush;
  }

  run(path: string): Promise<void> {
    const waiting = this.#next.get(path);
    if (waiting !== undefined) return waiting;
    const running = this.#running.get(path);
    if (running === undefined) return this.#start(path);
    const start = () => this.#start(path);
    const next = running.then(start, start);
    this.#next.set(path, next);
    return next;
  }

  #start(path: string): Promise<void> {
    const running = this.#flush(path).finally(() => this.#running.delete(path));
    this.#next.delete(path);
    this.#running.set(path, running);
    return running;
  }
}
