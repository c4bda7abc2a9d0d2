import type { Disposable } from '../../base/disposable.ts';

/** Port: a database on disk with the persistent stores of one task. All calls are synchronous. */
export interface StateDatabase {
  /** Returns null if the store has no such key. */
  get(store: string, key: Uint8Array): Uint8Array | null;
  /** Returns the keys from `from` to `to`, both inclusive, sorted by bytes. Null means no limit. */
  keys(store: string, from: Uint8Array | null, to: Uint8Array | null): readonly Uint8Array[];
  /** Returns the highest key below `limit`, or null if there is none. */
  lastKey(store: string, limit: Uint8Array): Uint8Array | null;
  size(store: string): number;
  /** The offset of the changelog up to which the store is complete. Undefined for a new store. */
  position(store: string): number | undefined;
  /** When the store was last known to be up to date. Undefined if that was not recorded. */
  currentAtMs(store: string): number | undefined;
  /** Writes all updates and positions, or none of them if the process ends before. */
  write(updates: readonly StoreUpdate[]): void;
  /** Deletes a store's entries and its position. */
  clear(store: string): void;
  close(): void;
}

export interface StoreUpdate {
  readonly store: string;
  /** Null deletes a key. */
  readonly entries: Iterable<readonly [key: Uint8Array, value: Uint8Array | null]>;
  /** Undefined keeps the stored position. */
  readonly position: number | undefined;
  /** Undefined keeps the stored time. */
  readonly currentAtMs?: number | undefined;
}

/** Port: the folder of an application's databases, one for each task. */
export interface StateFolder {
  open(taskId: string): StateDatabase;
  /** Keeps other instances out, until it is disposed or the process ends. Throws StreamsException if one is there. */
  lock(): Disposable;
  /** Deletes all databases. They must be closed. Throws StreamsException if another instance has the lock. */
  remove(): void;
}
