import { type BinaryKey, timeAt, timeToBinary } from './binary-key.ts';
import type { StoredBytes, WindowedBytes, WindowedEntry } from './bytes-memory.ts';
import { MemoryWindows } from './memory-windows.ts';

const valuePrefix = 'v';
const indexPrefix = 't';
const afterIndex = 'u';
const noValue = Uint8Array.of(0);
const endOfTimeMs = Number.MAX_SAFE_INTEGER;
/** The limit of the entries in memory. Java's RocksDB has a block cache of 50 MB for each store. */
const recentBytesMax = 16 << 20;
/** An estimate of the memory that an entry or a base takes beside its bytes. */
const overheadBytes = 100;

/**
 * Windows or sessions on disk. Each entry has two keys there, as in Java's
 * RocksDBTimeOrderedWindowStore. One starts with the base and has the value. The other starts with
 * the time, so that queries by time and the retention do not read all entries.
 *
 * A range query of one base loads its entries from the asked time on into memory. Time moves forward,
 * so later records of that base need no read from the disk. The lookup of one window loads nothing,
 * because the records of a partition that is behind would load all later windows again and again.
 */
export class DiskWindows implements WindowedBytes {
  readonly #disk: StoredBytes;
  readonly #suffixLength: number;
  readonly #recent: MemoryWindows;
  /** By base: the time from which `#recent` has all its entries. */
  readonly #recentFromMs = new Map<BinaryKey, number>();
  /** The memory of the keys. Deletions do not reduce it, so that unused bases go in time. */
  #recentBytes = 0;
  /** The last window that was found on disk. An aggregation reads it and then writes it. */
  #found = { base: '', suffix: '' };

  constructor(disk: StoredBytes, suffixLength: number) {
    this.#disk = disk;
    this.#suffixLength = suffixLength;
    this.#recent = new MemoryWindows(suffixLength);
  }

  get(key: BinaryKey, suffix = ''): Uint8Array | null {
    if (suffix === '')
      return this.get(key.slice(0, -this.#suffixLength), key.slice(-this.#suffixLength));
    if (this.#isRecent(key, suffix)) return this.#recent.get(key, suffix);
    // Most windows are later than all that the disk has, which saves the read.
    const value =
      this.#disk.lastWrittenKey(afterIndex) < indexPrefix + suffix
        ? this.#disk.getUnwritten(prefixOf(key), suffix)
        : this.#disk.get(prefixOf(key), suffix);
    if (value !== null) this.#found = { base: key, suffix };
    return value;
  }

  put(key: BinaryKey, value: Uint8Array | null, suffix = ''): void {
    if (suffix !== '') this.#put(key, suffix, value);
    else this.#put(key.slice(0, -this.#suffixLength), key.slice(-this.#suffixLength), value);
  }

  between(base: BinaryKey, fromMs: number, toMs: number): readonly WindowedEntry[] {
    this.#load(base, fromMs);
    return this.#recent.between(base, fromMs, toMs);
  }

  allBetween(fromMs: number, toMs: number): readonly WindowedEntry[] {
    return this.#indexed(fromMs, toMs).map(({ base, suffix }) => ({
      base,
      suffix,
      value: this.get(base, suffix) as Uint8Array,
    }));
  }

  expire(beforeMs: number): void {
    for (const { base, suffix } of this.#indexed(0, beforeMs - 1)) this.#put(base, suffix, null);
  }

  clear(): void {
    this.#disk.clear();
    this.#forget();
  }

  get #isFull(): boolean {
    return recentBytesMax < this.#recentBytes + this.#recent.valueBytes;
  }

  #put(base: BinaryKey, suffix: BinaryKey, value: Uint8Array | null): void {
    const isIndexed = this.#isRecent(base, suffix)
      ? !this.#remember(base, suffix, value)
      : value !== null && this.#wasFound(base, suffix);
    this.#disk.put(prefixOf(base), value, suffix);
    if (!isIndexed) this.#disk.put(indexPrefix + suffix, value === null ? null : noValue, base);
    if (this.#isFull) this.#forget();
  }

  #wasFound(base: BinaryKey, suffix: BinaryKey): boolean {
    const isSame = base === this.#found.base && suffix === this.#found.suffix;
    return isSame && this.#disk.get(prefixOf(base), suffix) !== null;
  }

  #isRecent(base: BinaryKey, suffix: BinaryKey): boolean {
    if (this.#recentFromMs.size === 0) return false;
    const fromMs = this.#recentFromMs.get(base);
    return fromMs !== undefined && fromMs <= timeAt(suffix, 0);
  }

  /** Makes `#recent` have the entries of a base from this time on. */
  #load(base: BinaryKey, fromMs: number): void {
    if ((this.#recentFromMs.get(base) ?? endOfTimeMs) <= fromMs) return;
    if (this.#isFull) this.#forget();
    const knownMs = this.#recentFromMs.get(base);
    const prefix = prefixOf(base);
    for (const suffix of this.#range(prefix, fromMs, (knownMs ?? endOfTimeMs) - 1))
      this.#remember(base, suffix, this.#disk.get(prefix, suffix));
    if (knownMs === undefined) this.#recentBytes += base.length + 4 * overheadBytes;
    this.#recentFromMs.set(base, fromMs);
  }

  /** Returns true if an entry was added or deleted. */
  #remember(base: BinaryKey, suffix: BinaryKey, value: Uint8Array | null): boolean {
    const sizeBefore = this.#recent.size;
    this.#recent.put(base, value, suffix);
    if (sizeBefore < this.#recent.size)
      this.#recentBytes += base.length + suffix.length + overheadBytes;
    return this.#recent.size !== sizeBefore;
  }

  #forget(): void {
    this.#recent.clear();
    this.#recentFromMs.clear();
    this.#recentBytes = 0;
  }

  #indexed(fromMs: number, toMs: number): readonly Omit<WindowedEntry, 'value'>[] {
    return this.#range(indexPrefix, fromMs, toMs).map((key) => ({
      suffix: key.slice(0, this.#suffixLength),
      base: key.slice(this.#suffixLength),
    }));
  }

  /** Returns the keys in which one of these times follows the prefix, without the prefix. */
  #range(prefix: BinaryKey, fromMs: number, toMs: number): readonly BinaryKey[] {
    // A suffix is longer than a time, so all keys with the time `toMs + 1` come after this limit.
    const keys = this.#disk.keys(prefix + timeToBinary(fromMs), prefix + timeToBinary(toMs + 1));
    return keys.map((key) => key.slice(prefix.length));
  }
}

/** The length keeps the entries of a base apart from those of a longer base that starts with it. */
function prefixOf(base: BinaryKey): BinaryKey {
  return `${valuePrefix}${base.length}:${base}`;
}
