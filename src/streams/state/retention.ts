/** Java drops old entries in segments of at least one minute. */
const leastSegmentMs = 60_000;

/**
 * The age limit of a window or session store. It follows the latest time in the store. Older
 * entries are deleted from time to time.
 */
export class Retention {
  readonly #expire: (beforeMs: number) => void;
  readonly #retentionMs: number;
  #latestMs = 0;
  #deletedAtMs = 0;

  constructor(retentionMs: number, expire: (beforeMs: number) => void) {
    this.#expire = expire;
    this.#retentionMs = retentionMs;
  }

  /** The earliest time within the limit. */
  get earliestMs(): number {
    return this.#latestMs - this.#retentionMs + 1;
  }

  /** Must be called with the time of each new entry, also of a restored one. */
  observe(timeMs: number): void {
    if (timeMs <= this.#latestMs) return;
    this.#latestMs = timeMs;
    const segmentMs = Math.max(leastSegmentMs, this.#retentionMs / 2);
    if (timeMs < this.#deletedAtMs + segmentMs) return;
    this.#deletedAtMs = timeMs;
    this.#expire(timeMs - this.#retentionMs - segmentMs);
  }
}
