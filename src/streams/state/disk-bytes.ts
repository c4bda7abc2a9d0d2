import { type BinaryKey, toBinaryKey, toBytes } from './binary-key.ts';
import type { StoredBytes } from './bytes-memory.ts';
import { SortedMap } from './sorted-map.ts';
import type { StateDatabase, StoreUpdate } from './state-database.ts';
import { ValueSlab } from './value-slab.ts';

/** An estimate of the memory that a change takes beside its bytes. */
const overheadBytes = 100;

/**
 * Serialized entries on disk. New changes stay in memory until `takeUpdate`, because the disk must
 * only have what the task has committed.
 */
export class DiskBytes implements StoredBytes {
  readonly #database: StateDatabase;
  readonly #store: string;
  /** The slots of the changed values. A deleted key has that of null. */
  #changes = new SortedMap();
  #values = new ValueSlab();
  #keyBytes = 0;
  /** The changes that were written last. Their keys are likely to be read again. */
  #written = { slots: new SortedMap(), values: new ValueSlab() };
  /** An aggregation reads a key, and its cache reads it again. */
  #lastRead:
    | { readonly key: BinaryKey; readonly suffix: BinaryKey; readonly value: Uint8Array | null }
    | undefined;
  #lastWritten: { readonly limit: BinaryKey; readonly key: BinaryKey } | undefined;

  constructor(database: StateDatabase, store: string) {
    this.#database = database;
    this.#store = store;
  }

  get size(): number {
    let size = this.#database.size(this.#store);
    for (const key of this.#changes.keys(null, null))
      size += Number(this.get(key) !== null) - Number(this.#read(key) !== null);
    return size;
  }

  /** An estimate of the memory that the changes take. */
  get changeBytes(): number {
    return this.#keyBytes + this.#values.sizeBytes;
  }

  get(key: BinaryKey, suffix = ''): Uint8Array | null {
    const slot = this.#changes.get(key, suffix);
    if (slot !== undefined) return this.#values.getOrNull(slot);
    if (this.#lastRead?.key !== key || this.#lastRead.suffix !== suffix)
      this.#lastRead = { key, suffix, value: this.#read(key, suffix) };
    return this.#lastRead.value;
  }

  getUnwritten(key: BinaryKey, suffix: BinaryKey): Uint8Array | null {
    const slot = this.#changes.get(key, suffix);
    return slot === undefined ? null : this.#values.getOrNull(slot);
  }

  lastWrittenKey(limit: BinaryKey): BinaryKey {
    if (this.#lastWritten?.limit !== limit) {
      const key = this.#database.lastKey(this.#store, toBytes(limit));
      this.#lastWritten = { limit, key: key === null ? '' : toBinaryKey(key) };
    }
    return this.#lastWritten.key;
  }

  put(key: BinaryKey, value: Uint8Array | null, suffix = ''): void {
    const slot = this.#changes.get(key, suffix);
    const next = slot === undefined ? this.#values.add(value) : this.#values.replace(slot, value);
    if (next !== slot) this.#changes.set(key, next, suffix);
    if (slot === undefined) this.#keyBytes += key.length + suffix.length + overheadBytes;
  }

  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[] {
    const limitOf = (key: BinaryKey | null) => (key === null ? null : toBytes(key));
    const stored = this.#database.keys(this.#store, limitOf(from), limitOf(to)).map(toBinaryKey);
    const changed = this.#changes.keys(from, to);
    if (changed.length === 0) return stored;
    const keys = new Set(stored);
    for (const key of changed) {
      if (this.get(key) === null) keys.delete(key);
      else keys.add(key);
    }
    return [...keys].sort();
  }

  /** Returns the changes since the last call. The caller writes them to the database. */
  takeUpdate(position: number | undefined): StoreUpdate {
    const written = { slots: this.#changes, values: this.#values };
    this.clear();
    this.#written = written;
    return { store: this.#store, entries: entriesOf(written.slots, written.values), position };
  }

  /** Forgets changes that are not on disk yet. */
  clear(): void {
    this.#changes = new SortedMap();
    this.#values = new ValueSlab();
    this.#keyBytes = 0;
    this.#lastRead = undefined;
    this.#lastWritten = undefined;
    this.#written = { slots: new SortedMap(), values: new ValueSlab() };
  }

  #read(key: BinaryKey, suffix = ''): Uint8Array | null {
    const slot = this.#written.slots.get(key, suffix);
    return slot === undefined
      ? this.#database.get(this.#store, toBytes(key + suffix))
      : this.#written.values.getOrNull(slot);
  }
}

/** One at a time, because typed arrays for all of them would take much memory. */
function* entriesOf(slots: SortedMap, values: ValueSlab): StoreUpdate['entries'] {
  for (const key of slots.keys(null, null))
    yield [toBytes(key), values.getOrNull(slots.get(key) as number)];
}
