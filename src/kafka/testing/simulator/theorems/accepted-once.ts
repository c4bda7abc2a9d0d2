import type { Report } from './theorem.ts';

/**
 * AcceptedOnce: the brokers confirm at most one acceptance of each record in a share group. A
 * deposed leader may still deliver an accepted record, as in Kafka, because deliveries are not
 * persisted. The share coordinator then refuses its write.
 */
export class AcceptedOnce {
  readonly #report: Report;
  /** When each acceptance was confirmed, by the record's value. */
  readonly #confirmedAtMs = new Map<string, number>();

  constructor(report: Report) {
    this.#report = report;
  }

  get confirmedCount(): number {
    return this.#confirmedAtMs.size;
  }

  confirm(value: string, nowMs: number): void {
    const earlierMs = this.#confirmedAtMs.get(value);
    this.#confirmedAtMs.set(value, nowMs);
    if (earlierMs === undefined) return;
    this.#report({
      theorem: 'AcceptedOnce',
      expected: `no acceptance of ${value} after the one that was confirmed at ${earlierMs} ms`,
      found: `a broker confirmed another at ${nowMs} ms`,
    });
  }
}
