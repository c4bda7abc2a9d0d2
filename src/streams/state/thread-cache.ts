import type { RecordContext } from '../records/record-context.ts';
import type { BinaryKey } from './binary-key.ts';
import type { BytesMemory } from './bytes-memory.ts';
import { CachedUpdates, type CacheEntry } from './cached-updates.ts';
import { KeyTable } from './key-table.ts';

type FlushListener = (key: BinaryKey, entry: CacheEntry) => void;

/**
 * The bytes that Java counts for an entry in addition to its key, its value and the topic's name.
 */
const entryOverheadBytes = 24 + 1 + 8 + 8 + 4;

/** What the caches of a thread have in common. Each of them may fill the whole limit for a while. */
interface SharedRoom {
  /** The size of all caches together. */
  bytes: number;
  readonly updates: CachedUpdates;
  /** An empty table for the next cache that is flushed. */
  spareRows: KeyTable | undefined;
}

/**
 * The caches of all stores of a thread, with one common size limit (`statestore.cache.max.bytes`).
 */
export class ThreadCache {
  readonly maxBytes: number;
  readonly #room: SharedRoom = { bytes: 0, updates: new CachedUpdates(), spareRows: undefined };

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  get isEmpty(): boolean {
    return this.#room.bytes === 0;
  }

  /**
   * Creates the cache for one store of one task. `onFlush` gets the entries, oldest update first.
   */
  open(store: BytesMemory, onFlush: FlushListener): NamedCache {
    return new NamedCache(store, onFlush, this.#room);
  }

  /** Flushes this cache if all caches together exceed the limit. */
  makeRoom(cache: NamedCache): void {
    if (this.maxBytes < this.#room.bytes) cache.flush();
  }
}

/**
 * The updates of one store, sorted by the time of the last update. The store gets them when they are
 * flushed, so a frequent key costs one lookup. Simplified: Java also caches entries that were read.
 */
export class NamedCache {
  readonly #store: BytesMemory;
  readonly #onFlush: FlushListener;
  readonly #room: SharedRoom;
  readonly #updates: CachedUpdates;
  #rows = new KeyTable();
  #sizeBytes = 0;
  /** False from `writeThrough` to the next flush. The store then has all updates. */
  #isAhead = true;

  constructor(store: BytesMemory, onFlush: FlushListener, room: SharedRoom) {
    this.#store = store;
    this.#onFlush = onFlush;
    this.#room = room;
    this.#updates = room.updates;
  }

  /** Returns the value of the key `key + suffix`, from the cache or the store. */
  get(key: BinaryKey, suffix: BinaryKey): Uint8Array | null {
    const row = this.#isAhead ? this.#rows.get(key, suffix) : undefined;
    return row === undefined ? this.#store.get(key, suffix) : this.#updates.valueAt(row);
  }

  put(key: BinaryKey, suffix: BinaryKey, value: Uint8Array | null, context: RecordContext): void {
    let row = this.#rows.get(key, suffix);
    if (row === undefined) {
      row = this.#updates.add(this.#store.get(key, suffix));
      this.#rows.set(key, row, suffix);
    }
    const ownBytes = key.length + suffix.length + (value?.length ?? 0) + context.topic.length;
    this.#grow(this.#updates.update(row, value, context, ownBytes + entryOverheadBytes));
    if (!this.#isAhead) this.#store.put(key, value, suffix);
  }

  /** Gives the store all updates, and until the next flush each new one. Forwards nothing. */
  writeThrough(): void {
    if (!this.#isAhead) return;
    this.#isAhead = false;
    const rows = this.#rows;
    for (let entry = 0; entry < rows.size; entry++)
      this.#store.put(rows.keyAt(entry), this.#updates.valueAt(rows.valueAt(entry)));
  }

  flush(): void {
    // The listener may read any key.
    this.writeThrough();
    this.#isAhead = true;
    if (this.#rows.size === 0) return;
    const updates = this.#updates;
    const rows = this.#rows;
    const inOrder = entriesInOrder(rows, updates);
    // The listener may add entries. They belong to the next flush.
    this.#rows = this.#room.spareRows ?? new KeyTable();
    this.#room.spareRows = undefined;
    this.#grow(-this.#sizeBytes);
    for (const entry of inOrder)
      this.#onFlush(rows.keyAt(entry), updates.take(rows.valueAt(entry)));
    rows.clear();
    this.#room.spareRows = rows;
  }

  flushKey(key: BinaryKey): void {
    const row = this.#rows.get(key);
    if (row === undefined) return;
    if (this.#isAhead) this.#store.put(key, this.#updates.valueAt(row));
    this.#rows.delete(key);
    this.#grow(-this.#updates.sizeOf(row));
    this.#onFlush(key, this.#updates.take(row));
  }

  /** Forgets all updates, and gives their room to the other caches. */
  clear(): void {
    for (let entry = 0; entry < this.#rows.size; entry++)
      this.#updates.take(this.#rows.valueAt(entry));
    this.#rows = new KeyTable();
    this.#grow(-this.#sizeBytes);
  }

  #grow(bytes: number): void {
    this.#sizeBytes += bytes;
    this.#room.bytes += bytes;
  }
}

/** Returns the numbers of a table's entries, oldest update first. */
function entriesInOrder(rows: KeyTable, updates: CachedUpdates): Int32Array {
  const { size } = rows;
  const orders = new Float64Array(size).map((_, entry) => updates.orderOf(rows.valueAt(entry)));
  const entries = new Int32Array(size).map((_, entry) => entry);
  return entries.sort((a, b) => (orders[a] as number) - (orders[b] as number));
}
