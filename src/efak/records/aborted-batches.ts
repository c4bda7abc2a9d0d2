import type { AbortedTransaction } from '../../kafka/client/consumer/fetched-records.ts';
import { endMarkerOf } from '../../kafka/protocol/records/control-records.ts';
import type { RecordBatch } from '../../kafka/protocol/records/record-batch.ts';

/** Tells which batches of a `read_committed` fetch belong to aborted transactions. */
export class AbortedBatches {
  /** The last one starts first. */
  readonly #upcoming: AbortedTransaction[];
  readonly #producers = new Set<number>();

  constructor(aborted: readonly AbortedTransaction[] | null) {
    this.#upcoming = (aborted ?? []).toSorted((a, b) => b.firstOffset - a.firstOffset);
  }

  /** Must be called for every batch of the fetch, in order. */
  has(batch: RecordBatch): boolean {
    if (!batch.isTransactional) return false;
    while ((this.#upcoming.at(-1)?.firstOffset ?? Infinity) <= batch.lastOffset) {
      this.#producers.add(this.#upcoming.pop()?.producerId ?? -1);
    }
    if (!batch.isControl) return this.#producers.has(batch.producerId);
    if (endMarkerOf(batch)?.type === 'ABORT') this.#producers.delete(batch.producerId);
    return false;
  }
}
