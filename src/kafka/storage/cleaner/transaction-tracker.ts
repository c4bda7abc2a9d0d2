import { endMarkerOf } from '../../protocol/records/control-records.ts';
import type { RecordBatch } from '../../protocol/records/record-batch.ts';
import type { AbortedTransaction } from '../log/transaction-index.ts';

interface OngoingAborted {
  readonly transaction: AbortedTransaction;
  hasBatches: boolean;
}

/** Follows a log's transactions batch by batch, to find aborted records and markers that are no longer needed. */
export class TransactionTracker {
  /** Aborted transactions that start after the current batch, sorted by first offset. */
  readonly #aborted: AbortedTransaction[];
  readonly #ongoingAborted = new Map<number, OngoingAborted>();
  readonly #ongoingCommitted = new Set<number>();
  /** Aborted transactions that still had records before this cleaning. The new `.txnindex` must list them. */
  retained: AbortedTransaction[] = [];

  constructor(aborted: readonly AbortedTransaction[]) {
    this.#aborted = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  }

  /** Whether a batch of data belongs to an aborted transaction. */
  isAborted(batch: RecordBatch): boolean {
    this.#reach(batch.lastOffset);
    if (!batch.isTransactional) return false;
    const ongoing = this.#ongoingAborted.get(batch.producerId);
    if (ongoing === undefined) this.#ongoingCommitted.add(batch.producerId);
    else ongoing.hasBatches = true;
    return ongoing !== undefined;
  }

  /** Whether this marker ends a transaction of which the log has no records any more. */
  isMarkerOfEmptyTransaction(batch: RecordBatch): boolean {
    this.#reach(batch.lastOffset);
    const marker = endMarkerOf(batch);
    // A control batch without records has lost its marker in an earlier cleaning.
    if (marker === undefined) return batch.recordCount === 0;
    const { producerId } = batch;
    if (marker.type === 'COMMIT') return !this.#ongoingCommitted.delete(producerId);
    const ongoing = this.#ongoingAborted.get(producerId);
    this.#ongoingAborted.delete(producerId);
    if (ongoing?.hasBatches !== true) return true;
    this.retained.push(ongoing.transaction);
    return false;
  }

  #reach(offset: number): void {
    for (;;) {
      const [next] = this.#aborted;
      if (next === undefined || offset < next.firstOffset) return;
      this.#aborted.shift();
      this.#ongoingAborted.set(next.producerId, { transaction: next, hasBatches: false });
    }
  }
}
