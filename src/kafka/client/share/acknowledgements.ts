import type { AcknowledgementBatch, OffsetRange } from '../../protocol/share-records.ts';

/** One partition's acknowledgements that have not been sent. */
export class Acknowledgements {
  readonly #byOffset = new Map<number, AcknowledgementBatch>();

  add(range: OffsetRange, type: number): void {
    this.#byOffset.set(range.firstOffset, { ...range, acknowledgeTypes: [type] });
  }

  /** Removes and returns them in ascending order, with equal neighbours joined. */
  take(): readonly AcknowledgementBatch[] {
    const batches: AcknowledgementBatch[] = [];
    for (const next of [...this.#byOffset.values()].sort((a, b) => a.firstOffset - b.firstOffset)) {
      const last = batches.at(-1);
      const continues =
        last?.lastOffset === next.firstOffset - 1 &&
        last.acknowledgeTypes[0] === next.acknowledgeTypes[0];
      if (continues) batches[batches.length - 1] = { ...last, lastOffset: next.lastOffset };
      else batches.push(next);
    }
    this.#byOffset.clear();
    return batches;
  }
}
