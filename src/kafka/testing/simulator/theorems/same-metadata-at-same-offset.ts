import type { Report } from './theorem.ts';

/**
 * Theorem: if two replicas have a committed record of the metadata log at the same offset, it is
 * the same record, byte by byte. This also holds across restarts.
 *
 * This is "State Machine Safety" in Raft. Because of it, all nodes build the same metadata image.
 */
export class SameMetadataAtSameOffset {
  readonly #report: Report;
  readonly #known = new Map<number, { readonly content: string; readonly who: string }>();

  constructor(report: Report) {
    this.#report = report;
  }

  has(who: string, offset: number, content: string): void {
    const known = this.#known.get(offset);
    if (known === undefined) this.#known.set(offset, { content, who });
    if (known === undefined || known.content === content) return;
    this.#report({
      theorem: 'SameMetadataAtSameOffset',
      expected: `at offset ${offset} ${who} has what ${known.who} has: ${known.content}`,
      found: content,
    });
  }
}
