import type { ShareState, StateBatch } from '../../coordinator/share/share-state.ts';
import { type OffsetRange, sizeOfRange } from '../../protocol/share-records.ts';

/** Kafka's `RecordState`. */
export const recordStates = { available: 0, acquired: 1, acknowledged: 2, archived: 4 } as const;
const { available, acquired } = recordStates;

/** Consecutive offsets with the same state. */
export interface Run {
  firstOffset: number;
  lastOffset: number;
  deliveryState: number;
  deliveryCount: number;
  /** The holder of the lock and its end. They count only while the run is acquired. */
  memberId: string;
  lockEndMs: number;
  /** How many records were delivered together the first time. */
  batchSize: number;
}

/**
 * The states of the offsets from a share partition's start offset to its end offset. They are stored as runs without
 * holes, so a fetch of 500 records and its acknowledgement each change one object.
 */
export class InFlightRecords {
  #runs: Run[] = [];
  #endOffset: number;

  constructor({ startOffset, stateBatches }: Pick<ShareState, 'startOffset' | 'stateBatches'>) {
    this.#endOffset = startOffset;
    for (const batch of stateBatches) {
      for (const run of this.isolate(batch)) {
        run.deliveryState = batch.deliveryState;
        run.deliveryCount = batch.deliveryCount;
        run.batchSize = sizeOfRange(batch);
      }
    }
  }

  get startOffset(): number {
    return this.#runs[0]?.firstOffset ?? this.#endOffset;
  }

  /** The offset after the last run. */
  get endOffset(): number {
    return this.#endOffset;
  }

  get runs(): readonly Run[] {
    return this.#runs;
  }

  /** Returns runs that cover exactly the range, from the start offset on. Offsets after the end become available. */
  isolate({ firstOffset, lastOffset }: OffsetRange): readonly Run[] {
    if (this.#endOffset <= lastOffset) {
      this.#runs.push({
        firstOffset: this.#endOffset,
        lastOffset,
        deliveryState: available,
        deliveryCount: 0,
        memberId: '',
        lockEndMs: 0,
        batchSize: 0,
      });
      this.#endOffset = lastOffset + 1;
    }
    return this.#runs.slice(this.#splitAt(firstOffset), this.#splitAt(lastOffset + 1));
  }

  /** Forgets the offsets before `offset`. */
  dropBefore(offset: number): void {
    this.#runs.splice(0, this.#splitAt(offset));
    this.#endOffset = Math.max(this.#endOffset, offset);
  }

  /** Moves the start offset past the records that are done, and joins equal neighbours. */
  compact(): void {
    const runs: Run[] = [];
    for (const run of this.#runs) {
      const previous = runs.at(-1);
      if (previous !== undefined && canJoin(previous, run)) previous.lastOffset = run.lastOffset;
      else if (previous !== undefined || !isDone(run)) runs.push(run);
    }
    this.#runs = runs;
  }

  /** Returns the durable state. Locks are not durable, so a delivery that is in progress does not count. */
  snapshot(): Pick<ShareState, 'startOffset' | 'stateBatches' | 'deliveryCompleteCount'> {
    const stateBatches: StateBatch[] = [];
    let deliveryCompleteCount = 0;
    for (const run of this.#runs) {
      const { firstOffset, lastOffset } = run;
      const isAcquired = run.deliveryState === acquired;
      const deliveryState = isAcquired ? available : run.deliveryState;
      const deliveryCount = run.deliveryCount - Number(isAcquired);
      if (isDone(run)) deliveryCompleteCount += sizeOfRange(run);
      else if (deliveryCount === 0) continue;
      stateBatches.push({ firstOffset, lastOffset, deliveryState, deliveryCount });
    }
    return { startOffset: this.startOffset, stateBatches, deliveryCompleteCount };
  }

  /** Returns the index of the first run from `offset` on. Splits a run that has `offset` inside. */
  #splitAt(offset: number): number {
    let [low, high] = [0, this.#runs.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#runs[middle]?.lastOffset ?? offset) < offset) low = middle + 1;
      else high = middle;
    }
    const run = this.#runs[low];
    if (run === undefined || offset <= run.firstOffset) return low;
    this.#runs.splice(low + 1, 0, { ...run, firstOffset: offset });
    run.lastOffset = offset - 1;
    return low + 1;
  }
}

function isDone({ deliveryState }: Run): boolean {
  return deliveryState !== available && deliveryState !== acquired;
}

function canJoin(run: Run, next: Run): boolean {
  if (run.deliveryState !== next.deliveryState || run.deliveryCount !== next.deliveryCount)
    return false;
  // Separate deliveries stay apart, so that they are also repeated separately.
  return isDone(run) || (run.memberId === next.memberId && run.lockEndMs === next.lockEndMs);
}
