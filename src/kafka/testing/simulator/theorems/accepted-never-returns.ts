import type { Report } from './theorem.ts';

/**
 * AcceptedNeverReturns: once a broker has confirmed that a member accepted a record, the share
 * group never delivers that record again.
 */
export class AcceptedNeverReturns {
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
    if (!this.#confirmedAtMs.has(value)) this.#confirmedAtMs.set(value, nowMs);
  }

  deliver(value: string, nowMs: number): void {
    const confirmedAtMs = this.#confirmedAtMs.get(value);
    if (confirmedAtMs === undefined) return;
    this.#report({
      theorem: 'AcceptedNeverReturns',
      expected: `no delivery of ${value} after its acceptance was confirmed at ${confirmedAtMs} ms`,
      found: `a member got it again at ${nowMs} ms`,
    });
  }
}
