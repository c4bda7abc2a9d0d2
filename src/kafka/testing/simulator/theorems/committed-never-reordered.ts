import type { Report } from './theorem.ts';

/**
 * Theorem: the records of one producer are committed in the order in which they were written,
 * without duplicates or gaps. In the metadata log, this applies to one leader in one epoch.
 */
export class CommittedNeverReordered {
  readonly #report: Report;
  readonly #last = new Map<string, number>();
  readonly #gapsAllowed: boolean;

  constructor(report: Report, options: { readonly gapsAllowed: boolean }) {
    this.#report = report;
    this.#gapsAllowed = options.gapsAllowed;
  }

  /**
   * Takes committed records in the order of the log. The sequence numbers of a writer start at 0.
   */
  follows(writer: string, sequence: number, place: string): void {
    const last = this.#last.get(writer) ?? -1;
    this.#last.set(writer, sequence);
    const isNext = this.#gapsAllowed ? last < sequence : sequence === last + 1;
    if (isNext) return;
    this.#report({
      theorem: 'CommittedNeverReordered',
      expected: `after number ${last} of ${writer} comes number ${last + 1}${this.#gapsAllowed ? ' or a later one' : ''}`,
      found: `number ${sequence} at ${place}`,
    });
  }
}
