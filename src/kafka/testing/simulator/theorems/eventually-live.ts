import type { Report } from './theorem.ts';

/**
 * Theorem: when all machines run, all links work and no disk is full, the cluster works again
 * within `withinMs` of virtual time. This means that all voters follow one leader, and that a new
 * record is committed and reaches all of them.
 */
export class EventuallyLive {
  readonly withinMs: number;
  readonly #report: Report;

  constructor(report: Report, withinMs: number) {
    this.#report = report;
    this.withinMs = withinMs;
  }

  isNotYetLive(found: string): void {
    this.#report({
      theorem: 'EventuallyLive',
      expected: `the cluster works again ${this.withinMs} ms after everything was repaired`,
      found,
    });
  }
}
