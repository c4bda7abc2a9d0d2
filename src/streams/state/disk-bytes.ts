import { type BinaryKey, toBinaryKey, toBytes } from './binary-key.ts';
import type { KeyValueBytes } from './bytes-memory.ts';
import { SortedMap } from './sorted-map.ts';
import type { StateDatabase, StoreUpdate } from './state-database.ts';

/**
 * Serialized entries on disk. New changes stay in memory until `takeUpdate`, because the disk must
 * only have what the task has committed.
 */
export class DiskBytes implements KeyValueBytes {
  readonly #database: StateDatabase;
  readonly #store: string;
  #changes = new SortedMap<Uint8Array | null>();

  constructor(database: StateDatabase, store: string) {
    this.#database = database;
    this.#store = store;
  }

  /** Approximate: new keys count only when they are on disk. */
  get size(): number {
    return this.#database.size(this.#store);
  }

  get changeCount(): number {
    return this.#changes.size;
  }

  get(key: BinaryKey): Uint8Array | null {
    const changed = this.#changes.get(key);
    return changed === undefined ? this.#database.get(this.#store, toBytes(key)) : changed;
  }

  put(key: BinaryKey, value: Uint8Array | null): void {
    this.#changes.set(key, value);
  }

  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[] {
    const limits = [from, to].map((key) => (key === null ? null : toBytes(key)));
    const [first = null, last = null] = limits;
    const keys = new Set(this.#database.keys(this.#store, first, last).map(toBinaryKey));
    for (const key of this.#changes.keys(from, to)) {
      if (this.#changes.get(key) === null) keys.delete(key);
      else keys.add(key);
    }
    return [...keys].sort();
  }

  /** Returns the changes since the last call. The caller writes them to the database. */
  takeUpdate(position: number | undefined): StoreUpdate {
    const entries = this.#changes
      .keys(null, null)
      .map((key) => [toBytes(key), this.get(key)] as const);
    this.#changes = new SortedMap();
    return { store: this.#store, entries, position };
  }

  /** Forgets changes that are not on disk yet. */
  clear(): void {
    this.#changes = new SortedMap();
  }
}
