/** Linux writes changed pages to the disk after this time (`vm.dirty_expire_centisecs`). */
const expireMs = 30_000;
/** Writes within this time count as one. */
const togetherMs = 1_000;

/**
 * Remembers what a power cut would take from a file: all that was written in the last 30 seconds and not flushed.
 * Simplified: everything behind the first lost byte is lost too, as in a log.
 */
export class UnflushedWrites {
  /** The lowest position written in each second, oldest first. */
  #writes: { readonly atMs: number; from: number }[] = [];

  add(position: number, nowMs: number): void {
    const last = this.#writes.at(-1);
    if (last !== undefined && nowMs < last.atMs + togetherMs) {
      last.from = Math.min(last.from, position);
      return;
    }
    this.#expire(nowMs);
    this.#writes.push({ atMs: nowMs, from: position });
  }

  flush(): void {
    this.#writes = [];
  }

  /** Returns the size that the file has after a power cut, at most. */
  durableBytes(nowMs: number): number {
    this.#expire(nowMs);
    return Math.min(Number.POSITIVE_INFINITY, ...this.#writes.map(({ from }) => from));
  }

  #expire(nowMs: number): void {
    this.#writes = this.#writes.filter(({ atMs }) => nowMs < atMs + expireMs);
  }
}
