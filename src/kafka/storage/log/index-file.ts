import type { RandomAccessFile } from '../../../base/file-system.ts';
import { appendWhole } from '../disk-full.ts';

/** How many entries may wait in memory. After a crash the index is rebuilt, so not every append has to write it. */
const pendingEntriesMax = 256;
const entriesAtFirst = 16;

/**
 * An index file: entries of equal size, only added at the end. Memory has a copy of the whole file. New entries are
 * written in groups, and always before the segment is flushed or closed.
 */
export class IndexFile {
  readonly entryBytes: number;
  readonly #file: RandomAccessFile;
  #bytes: Uint8Array;
  #view: DataView;
  #count = 0;
  #writtenCount = 0;

  constructor(file: RandomAccessFile, entryBytes: number) {
    this.#file = file;
    this.entryBytes = entryBytes;
    this.#bytes = new Uint8Array(entriesAtFirst * entryBytes);
    this.#view = new DataView(this.#bytes.buffer);
  }

  get count(): number {
    return this.#count;
  }

  get sizeBytes(): number {
    return this.#count * this.entryBytes;
  }

  /** The entries' bytes. Valid until the next `add`. */
  get view(): DataView {
    return this.#view;
  }

  /** Adds an entry in memory. `write` fills it in at position `at` of the view. */
  add(write: (view: DataView, at: number) => void): void {
    if (this.#bytes.length < this.sizeBytes + this.entryBytes) {
      const larger = new Uint8Array(2 * this.#bytes.length);
      larger.set(this.#bytes);
      this.#adopt(larger);
    }
    write(this.#view, this.sizeBytes);
    this.#count++;
  }

  /** Returns how many entries come before the first one for which `isAfter` is true. The entries must be sorted. */
  countUntil(isAfter: (view: DataView, at: number) => boolean): number {
    let low = 0;
    let high = this.#count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isAfter(this.#view, middle * this.entryBytes)) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Keeps the first `count` entries. */
  truncate(count: number): void {
    this.#count = Math.min(this.#count, count);
    if (this.#writtenCount <= this.#count) return;
    this.#writtenCount = this.#count;
    this.#file.truncate(this.sizeBytes);
  }

  /** Empties the file, even if it was not loaded. */
  discard(): void {
    this.#count = 0;
    this.#writtenCount = 0;
    this.#file.truncate(0);
  }

  /** Writes the pending entries if there are many. Throws like `writePending`. */
  writeBacklog(): void {
    if (pendingEntriesMax <= this.#count - this.#writtenCount) this.writePending();
  }

  /** Throws DiskFullError and FileError. The entries then stay pending. */
  writePending(): void {
    if (this.#count === this.#writtenCount) return;
    const from = this.#writtenCount * this.entryBytes;
    appendWhole(this.#file, from, this.#bytes.subarray(from, this.sizeBytes));
    this.#writtenCount = this.#count;
  }

  /** Flushes the written entries. */
  async flush(): Promise<void> {
    await this.#file.flush();
  }

  /** Closes without writing. */
  async abandon(): Promise<void> {
    await this.#file.close();
  }

  /** Reads the file. Returns false and stays empty if its length is wrong or `isValid` returns false. */
  async load(isValid: (view: DataView, count: number) => boolean): Promise<boolean> {
    const { sizeBytes } = this.#file;
    if (sizeBytes % this.entryBytes !== 0) return false;
    const bytes = await this.#file.read(0, sizeBytes);
    const count = bytes.length / this.entryBytes;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (!Number.isInteger(count) || !isValid(view, count)) return false;
    const copy = new Uint8Array(Math.max(bytes.length, entriesAtFirst * this.entryBytes));
    copy.set(bytes);
    this.#adopt(copy);
    this.#count = count;
    this.#writtenCount = count;
    return true;
  }

  #adopt(bytes: Uint8Array): void {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer);
  }
}
