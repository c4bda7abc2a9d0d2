import type { RandomAccessFile } from '../../../base/file-system.ts';
import { readInt64, writeInt64 } from '../../protocol/records/batch-layout.ts';
import { IndexFile } from './index-file.ts';

const entryBytes = 34;
const version = 0;
const producerIdAt = 2;
const firstOffsetAt = 10;
const lastOffsetAt = 18;
const lastStableOffsetAt = 26;

/** A transaction whose records a `read_committed` consumer skips. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
  /** The offset of the ABORT marker. */
  readonly lastOffset: number;
  /** The partition's last stable offset after this transaction ended. */
  readonly lastStableOffset: number;
}

/** A segment's `.txnindex` (TransactionIndex): the transactions whose ABORT marker is in the segment. */
export class TransactionIndex {
  readonly file: IndexFile;

  constructor(file: RandomAccessFile) {
    this.file = new IndexFile(file, entryBytes);
  }

  /** The marker offset of the last entry, or -1 if the index is empty. */
  get lastOffset(): number {
    const { count, view } = this.file;
    return count === 0 ? -1 : readInt64(view, (count - 1) * entryBytes + lastOffsetAt);
  }

  append(transaction: AbortedTransaction): void {
    this.file.add((view, at) => {
      view.setInt16(at, version);
      writeInt64(view, at + producerIdAt, transaction.producerId);
      writeInt64(view, at + firstOffsetAt, transaction.firstOffset);
      writeInt64(view, at + lastOffsetAt, transaction.lastOffset);
      writeInt64(view, at + lastStableOffsetAt, transaction.lastStableOffset);
    });
  }

  /** Yields the transactions in the order of their markers. */
  *entries(): Generator<AbortedTransaction> {
    for (let entry = 0; entry < this.file.count; entry++) {
      const { view } = this.file;
      const at = entry * entryBytes;
      yield {
        producerId: readInt64(view, at + producerIdAt),
        firstOffset: readInt64(view, at + firstOffsetAt),
        lastOffset: readInt64(view, at + lastOffsetAt),
        lastStableOffset: readInt64(view, at + lastStableOffsetAt),
      };
    }
  }

  /** Removes the transactions whose marker is at `offset` or later. */
  truncateTo(offset: number): void {
    this.file.truncate(
      this.file.countUntil((view, at) => offset <= readInt64(view, at + lastOffsetAt)),
    );
  }

  /** Reads the file into memory. Returns false and stays empty if it is not a valid index for this segment. */
  load(baseOffset: number): Promise<boolean> {
    return this.file.load((view, count) => {
      let before = baseOffset - 1;
      for (let at = 0; at < count * entryBytes; at += entryBytes) {
        const lastOffset = readInt64(view, at + lastOffsetAt);
        if (view.getInt16(at) !== version || lastOffset <= before) return false;
        before = lastOffset;
      }
      return true;
    });
  }
}
