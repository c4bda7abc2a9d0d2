import type { Report } from './theorem.ts';

/** A record or batch, its place and a fingerprint of its content. */
export interface Placed {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly epoch: number;
  readonly content: string;
}

/**
 * Theorem: once a replica considers a record committed, every leader of a later epoch has it. In
 * the end, every log has it. Its offset and content stay the same.
 *
 * This is "Leader Completeness" in Raft. Only a replica with all committed records can be elected.
 * A record is committed only when a majority has it on disk. No replica truncates committed
 * records.
 */
export class CommittedNeverLost {
  readonly #report: Report;
  readonly #committed: (Placed & { readonly inEpoch: number })[] = [];

  constructor(report: Report) {
    this.#report = report;
  }

  get committed(): readonly Placed[] {
    return this.#committed;
  }

  /** A replica considers this committed in `inEpoch`. Must be called in the order of the log. */
  isCommitted(placed: Placed, inEpoch: number): void {
    const end = this.#committed.at(-1)?.lastOffset ?? -1;
    if (end < placed.baseOffset) this.#committed.push({ ...placed, inEpoch });
  }

  /**
   * Checks that a log has everything that was committed before `epoch`, from the log's start on.
   */
  holdsAll(
    who: string,
    log: {
      readonly batches: readonly Placed[];
      readonly startOffset: number;
      readonly epoch: number;
    },
  ): void {
    const batches = new Map(log.batches.map((batch) => [batch.baseOffset, batch]));
    for (const expected of this.#committed) {
      if (expected.lastOffset < log.startOffset || log.epoch <= expected.inEpoch) continue;
      const found = batches.get(expected.baseOffset);
      if (found?.epoch === expected.epoch && found.content === expected.content) continue;
      this.#report({
        theorem: 'CommittedNeverLost',
        expected: `the log of ${who} holds what was committed at offset ${described(expected)}`,
        found: found === undefined ? 'nothing is there' : `there is ${described(found)}`,
      });
      return;
    }
  }
}

function described({ baseOffset, lastOffset, epoch, content }: Placed): string {
  return `${baseOffset}–${lastOffset} of epoch ${epoch} (${content})`;
}
