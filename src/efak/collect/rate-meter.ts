/** Measures how fast counters grow from one sample to the next. */
export class RateMeter {
  #before: { readonly atMs: number; readonly values: ReadonlyMap<string, number> } | undefined;
  #rates: ReadonlyMap<string, number> = new Map();

  /**
   * Takes a sample and returns the growth per second by name. `atMs` is from a monotonic clock. A
   * name that is missing in one of the two samples has no rate. A counter that fell has rate 0.
   */
  take(atMs: number, values: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
    const before = this.#before;
    const seconds = before === undefined ? 0 : (atMs - before.atMs) / 1_000;
    // Over such a short time, the network's jitter would distort the rate.
    if (before !== undefined && seconds < 0.2) return this.#rates;
    const rates = new Map<string, number>();
    for (const [name, value] of values) {
      const old = before?.values.get(name);
      if (old !== undefined) rates.set(name, Math.max(0, value - old) / seconds);
    }
    this.#before = { atMs, values };
    this.#rates = rates;
    return rates;
  }
}
