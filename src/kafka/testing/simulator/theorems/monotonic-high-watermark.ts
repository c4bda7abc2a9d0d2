import type { Report } from './theorem.ts';

/**
 * Theorem: the high watermark that a process knows never goes back, as long as the process runs and
 * the log is not deleted.
 *
 * So visible records stay visible. After a restart, a process may begin with a lower high
 * watermark, from an old checkpoint or because it has to learn it again.
 */
export class MonotonicHighWatermark {
  readonly #report: Report;
  readonly #highWatermarks = new Map<string, number>();

  constructor(report: Report) {
    this.#report = report;
  }

  /** `replica` names one replica in one run of its process. */
  knows(replica: string, highWatermark: number): void {
    const before = this.#highWatermarks.get(replica) ?? 0;
    if (before <= highWatermark) {
      this.#highWatermarks.set(replica, highWatermark);
      return;
    }
    this.#report({
      theorem: 'MonotonicHighWatermark',
      expected: `the high watermark of ${replica} is at least ${before}, as it was`,
      found: `it is ${highWatermark}`,
    });
  }
}
