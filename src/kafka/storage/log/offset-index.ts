import type { RandomAccessFile } from '../../../base/file-system.ts';
import { IndexFile } from './index-file.ts';

const entryBytes = 8;
const positionAt = 4;

export interface OffsetPosition {
  readonly offset: number;
  readonly position: number;
}

/**
 * A segment's `.index` (kafka.log.OffsetIndex). An entry has the last offset of a batch and the file position at which
 * that batch starts. There is one about every `index.interval.bytes`. Offsets in the file are relative to the base
 * offset.
 */
export class OffsetIndex {
  readonly file: IndexFile;
  readonly #baseOffset: number;

  constructor(baseOffset: number, file: RandomAccessFile) {
    this.#baseOffset = baseOffset;
    this.file = new IndexFile(file, entryBytes);
  }

  /** The last entry, or the base offset at position 0 if the index is empty. */
  get last(): OffsetPosition {
    return this.#at(this.file.count - 1);
  }

  append(offset: number, position: number): void {
    this.file.add((view, at) => {
      view.setInt32(at, offset - this.#baseOffset);
      view.setInt32(at + positionAt, position);
    });
  }

  /** Returns the last entry whose offset is at most `offset`, or the start of the segment if there is none. */
  lookup(offset: number): OffsetPosition {
    const relative = offset - this.#baseOffset;
    return this.#at(this.file.countUntil((view, at) => relative < view.getInt32(at)) - 1);
  }

  /** Removes the entries from `offset` on. */
  truncateTo(offset: number): void {
    const relative = offset - this.#baseOffset;
    this.file.truncate(this.file.countUntil((view, at) => relative <= view.getInt32(at)));
  }

  /**
   * Reads the file into memory. Returns false and stays empty if the file is not a valid index for this segment: its
   * length is wrong, offsets or positions do not increase, or a position is not below `logSizeBytes`.
   */
  load(logSizeBytes: number): Promise<boolean> {
    return this.file.load((view, count) => isGrowing(view, count, logSizeBytes));
  }

  #at(entry: number): OffsetPosition {
    if (entry < 0) return { offset: this.#baseOffset, position: 0 };
    const { view } = this.file;
    const at = entry * entryBytes;
    return {
      offset: this.#baseOffset + view.getInt32(at),
      position: view.getInt32(at + positionAt),
    };
  }
}

function isGrowing(view: DataView, count: number, logSizeBytes: number): boolean {
  let offsetBefore = -1;
  let positionBefore = -1;
  for (let at = 0; at < count * entryBytes; at += entryBytes) {
    const offset = view.getInt32(at);
    const position = view.getInt32(at + positionAt);
    const isInOrder = offsetBefore < offset && positionBefore < position;
    if (!isInOrder || logSizeBytes <= position) return false;
    offsetBefore = offset;
    positionBefore = position;
  }
  return true;
}
