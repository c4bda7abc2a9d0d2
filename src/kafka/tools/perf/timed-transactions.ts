import type { Producer } from '../../client/producer/producer.ts';

/** Groups a producer's records into transactions of a given duration. */
export class TimedTransactions {
  readonly #producer: Producer;
  readonly #durationMs: number;
  #startedAtMs: number | undefined;

  /** A `durationMs` of 0 means no transactions. */
  constructor(producer: Producer, durationMs: number) {
    this.#producer = producer;
    this.#durationMs = durationMs;
  }

  beforeSend(nowMs: number): void {
    if (this.#durationMs <= 0 || this.#startedAtMs !== undefined) return;
    this.#producer.beginTransaction();
    this.#startedAtMs = nowMs;
  }

  isDue(nowMs: number): boolean {
    return this.#startedAtMs !== undefined && this.#durationMs <= nowMs - this.#startedAtMs;
  }

  /** Commits the open transaction, if any. */
  async commit(): Promise<void> {
    if (this.#startedAtMs === undefined) return;
    this.#startedAtMs = undefined;
    await this.#producer.commitTransaction();
  }
}
