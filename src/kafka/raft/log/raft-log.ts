/**
 * Port: the replicated log. On a broker it is the partition log of `__cluster_metadata-0`, in tests an array. Raft
 * writes whole record batches (v2) with their base offset and leader epoch already set. It does not look into data
 * records.
 */
export interface RaftLog {
  /** Offset of the first record in the log. Earlier records are only in a snapshot. */
  readonly logStartOffset: number;
  /** Offset of the next record. */
  readonly logEndOffset: number;
  /** Leader epoch of the last record, or of the latest snapshot if no record follows it; 0 if empty. */
  readonly lastEpoch: number;
  /** Appends one or more whole batches that begin at `logEndOffset`. Throws FileError. */
  append(batches: Uint8Array): void;
  /** Resolves when all appended batches are flushed to disk. */
  flush(): Promise<void>;
  /**
   * Returns the largest known epoch ≤ `epoch` and its end offset (KIP-101). If all known epochs are larger, returns
   * the epoch and offset of the log start.
   */
  endOffsetForEpoch(epoch: number): OffsetAndEpoch;
  /** Removes all records from `offset` on. Do not append or read until it resolves. */
  truncateTo(offset: number): Promise<void>;
  /**
   * Reads whole batches, from the one that contains `from` up to `upTo` (exclusive). Returns at least one batch,
   * otherwise at most `maxBytes`.
   */
  read(from: number, upTo: number, maxBytes: number): Promise<Uint8Array>;
  /** The newest complete snapshot. */
  readonly latestSnapshot: OffsetAndEpoch | undefined;
  /**
   * Reads at most `maxBytes` of a snapshot file from `position` on. Also returns the file's size; undefined if the
   * file no longer exists.
   */
  readSnapshotAt(
    id: OffsetAndEpoch,
    position: number,
    maxBytes: number,
  ): Promise<SnapshotPart | undefined>;
  /** Returns the bytes of a snapshot file, or undefined if the file no longer exists. */
  readSnapshot(id: OffsetAndEpoch): Promise<Uint8Array | undefined>;
  /** Writes a complete snapshot atomically (`.part`, flush, rename). */
  writeSnapshot(id: OffsetAndEpoch, content: Uint8Array): Promise<void>;
  /**
   * Deletes old snapshots, and the log before the remaining ones, as the retention settings allow. Rejects with
   * FileError.
   */
  deleteOldSnapshots(): Promise<void>;
  /** Writes a part of a fetched snapshot to its `.part` file. Position 0 starts the file again. Throws FileError. */
  writeSnapshotPart(id: OffsetAndEpoch, position: number, bytes: Uint8Array): void;
  /** Reads the whole `.part` file. */
  readSnapshotPart(id: OffsetAndEpoch): Promise<Uint8Array>;
  /** Turns the `.part` file into a snapshot, empties the log and starts it after the snapshot. */
  installSnapshotPart(id: OffsetAndEpoch): Promise<void>;
  /** Deletes the `.part` file. */
  discardSnapshotPart(id: OffsetAndEpoch): Promise<void>;
}

export interface SnapshotPart {
  readonly sizeBytes: number;
  readonly bytes: Uint8Array;
}

/** A position in the log: an end offset (exclusive) and the leader epoch of the record before it. */
export interface OffsetAndEpoch {
  readonly offset: number;
  readonly epoch: number;
}
