import type { Report } from './theorem.ts';

/**
 * Theorem: no reader sees a state that is older than a confirmed one.
 *
 * - In the quorum: before a new leader starts to work, it has read all records that were committed
 *   before its election. Otherwise a controller would decide with outdated metadata.
 * - For consumers: a record that was read stays at its offset. A consumer's next read starts where
 *   the last one ended. After all faults have ended, a group's committed offset is not lower than
 *   the last confirmed one.
 */
export class NoStaleRead {
  readonly #report: Report;

  constructor(report: Report) {
    this.#report = report;
  }

  /**
   * A new leader starts to work. It has read up to `knownEnd`. `committedEnd` is the end of the
   * records that were committed before its election.
   */
  leaderKnows(who: string, knownEnd: number, committedEnd: number): void {
    if (committedEnd <= knownEnd) return;
    this.#report({
      theorem: 'NoStaleRead',
      expected: `${who} has read all records before offset ${committedEnd} when it hears that it leads`,
      found: `it has read up to offset ${knownEnd}`,
    });
  }
}
