import type { BinaryKey } from './binary-key.ts';

/** The serialized entries of a store. A key may be given in two parts, because joining them is slow. */
export interface BytesMemory {
  get(key: BinaryKey, suffix?: BinaryKey): Uint8Array | null;
  /** Stores a copy of the value. Null deletes the key. */
  put(key: BinaryKey, value: Uint8Array | null, suffix?: BinaryKey): void;
  clear(): void;
}

/** The serialized entries of a key-value store. */
export interface KeyValueBytes extends BytesMemory {
  readonly size: number;
  /** Returns the sorted keys from `from` to `to`, both inclusive. Null means no limit. */
  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[];
}

/** The serialized entries of a store on disk. Its latest changes are only in memory. */
export interface StoredBytes extends KeyValueBytes {
  /** Returns the highest key below `limit` that the disk itself has, or '' if there is none. */
  lastWrittenKey(limit: BinaryKey): BinaryKey;
  /** Like `get`, for a key that the disk itself is known to lack. */
  getUnwritten(key: BinaryKey, suffix: BinaryKey): Uint8Array | null;
}

export interface WindowedEntry {
  readonly base: BinaryKey;
  readonly suffix: BinaryKey;
  readonly value: Uint8Array;
}

/**
 * The serialized entries of a window or session store. A key consists of the record's key (the
 * base) and a suffix of fixed length. The suffix starts with the entry's time. A key in two parts must
 * be split there.
 */
export interface WindowedBytes extends BytesMemory {
  /** Returns the entries of one base from one time to another, both inclusive, sorted by suffix. */
  between(base: BinaryKey, fromMs: number, toMs: number): readonly WindowedEntry[];
  /** Returns the entries of all bases within these times, sorted by suffix and then by base. */
  allBetween(fromMs: number, toMs: number): readonly WindowedEntry[];
  /** Deletes entries with earlier times. */
  expire(beforeMs: number): void;
}
