export interface EpochEntry {
  readonly epoch: number;
  /** The offset of the first record written in this epoch. */
  readonly startOffset: number;
}

export interface EpochEndOffset {
  /** -1 if the requested epoch is negative or newer than all known epochs. */
  readonly epoch: number;
  /** The offset after the last record of `epoch`; -1 if `epoch` is -1. */
  readonly endOffset: number;
}

const undefinedEpochEndOffset: EpochEndOffset = { epoch: -1, endOffset: -1 };

/**
 * The start offset of each leader epoch (LeaderEpochFileCache, KIP-101). Epochs and offsets increase from entry to
 * entry.
 */
export class LeaderEpochCache {
  #entries: EpochEntry[];
  #save: (() => void) | undefined;
  #isUnsaved = false;

  constructor(entries: readonly EpochEntry[] = []) {
    this.#entries = [...entries];
  }

  /** Calls `save` after each change from now on, and immediately if the entries have changed before. */
  saveBy(save: (entries: readonly EpochEntry[]) => void): void {
    this.#save = () => save([...this.#entries]);
    if (this.#isUnsaved) this.#save();
  }

  get entries(): readonly EpochEntry[] {
    return this.#entries;
  }

  /** -1 when the log has no epoch yet. */
  get latestEpoch(): number {
    return this.#entries.at(-1)?.epoch ?? -1;
  }

  /** Notes that the records from `startOffset` on belong to `epoch`. */
  assign(epoch: number, startOffset: number): void {
    if (epoch < 0 || epoch === this.latestEpoch) return;
    const last = this.#entries.at(-1);
    if (last !== undefined && (epoch < last.epoch || startOffset <= last.startOffset)) {
      // The new entry replaces older ones that contradict it, because a log is only rewritten from its end.
      this.#entries = this.#entries.filter(
        (entry) => entry.epoch < epoch && entry.startOffset < startOffset,
      );
    }
    this.#entries.push({ epoch, startOffset });
    this.#onChange();
  }

  /** Returns the largest known epoch that is not newer than `epoch`, and where it ended. */
  endOffsetFor(epoch: number, logEndOffset: number): EpochEndOffset {
    if (epoch === -1) return undefinedEpochEndOffset;
    if (epoch === this.latestEpoch) return { epoch, endOffset: logEndOffset };
    const higher = this.#entries.findIndex((entry) => epoch < entry.epoch);
    const next = this.#entries[higher];
    if (next === undefined) return undefinedEpochEndOffset;
    const floor = this.#entries[higher - 1];
    // As in Kafka, an epoch older than all known ones ends where the first known epoch begins.
    if (floor === undefined) return { epoch, endOffset: next.startOffset };
    return { epoch: floor.epoch, endOffset: next.startOffset };
  }

  /** Returns the epoch of the record at `offset`, or -1 if it is not known. */
  epochForOffset(offset: number): number {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? -1;
  }

  /** Removes epochs that begin at `endOffset` or later. */
  truncateFromEnd(endOffset: number): void {
    const before = this.#entries.length;
    this.#entries = this.#entries.filter((entry) => entry.startOffset < endOffset);
    if (this.#entries.length < before) this.#onChange();
  }

  /** Removes epochs that ended before `startOffset`. The epoch of `startOffset` now begins there. */
  truncateFromStart(startOffset: number): void {
    const at = this.#entries.findLastIndex((entry) => entry.startOffset <= startOffset);
    const first = this.#entries[at];
    if (first === undefined || (at === 0 && first.startOffset === startOffset)) return;
    this.#entries = [{ epoch: first.epoch, startOffset }, ...this.#entries.slice(at + 1)];
    this.#onChange();
  }

  clear(): void {
    this.#entries = [];
    this.#onChange();
  }

  #onChange(): void {
    this.#isUnsaved = true;
    this.#save?.();
  }
}
