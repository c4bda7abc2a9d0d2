/** Counts the packets of a server or of one connection, for the four-letter words (`ServerStats`). */
export class Traffic {
  received = 0;
  sent = 0;
  #requests = 0;
  #totalMs = 0;
  #minMs = Number.POSITIVE_INFINITY;
  #maxMs = 0;

  /** The time from a request to its reply, in milliseconds. */
  get latency(): { readonly min: number; readonly avg: string; readonly max: number } {
    const avg = (this.#totalMs / Math.max(1, this.#requests)).toFixed(1);
    return {
      min: Math.floor(Math.min(this.#minMs, this.#maxMs)),
      avg,
      max: Math.ceil(this.#maxMs),
    };
  }

  addLatency(timeMs: number): void {
    this.#requests++;
    this.#totalMs += timeMs;
    this.#minMs = Math.min(this.#minMs, timeMs);
    this.#maxMs = Math.max(this.#maxMs, timeMs);
  }
}
