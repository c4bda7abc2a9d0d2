import type { Headers } from '../records/headers.ts';
import type { RecordContext } from '../records/record-context.ts';
import type { Serde } from '../records/serde.ts';
import type { StoredBytes } from './bytes-memory.ts';
import type { ThreadCache } from './thread-cache.ts';

/** The part of a task that a store can use. */
export interface StateStoreContext {
  /** Unique within a thread. It names the task's caches. */
  readonly taskName: string;
  readonly cache: ThreadCache;
  /** The current record. While a store flushes older updates, it sets their context here. */
  recordContext: RecordContext | null;
  /** Returns the task's progress of this name. It has its committed value when processing starts. */
  progress(name: string): Progress;
  /** Writes to the store's changelog topic. */
  logChange(storeName: string, change: StoreChange): void;
  /** Counts a dropped record and logs the reason. */
  skip(source: string, reason: string): void;
  /** Registers the function that restores the store from its changelog. */
  register(store: StateStore, restore: RestoreCallback): void;
  /** Throws StreamsException if the configuration has no default. */
  /** `user` is for the error if there is no default. */
  defaultKeySerde(user?: string): Serde<unknown>;
  defaultValueSerde(user?: string): Serde<unknown>;
  /** Returns undefined if the store belongs in memory, or if the application has no `state.dir`. */
  openOnDisk(storeName: string, place: StorePlace | undefined): StoredBytes | undefined;
  /**
   * Returns the changelog topic, or the store's name if there is none. Serdes need a topic name.
   */
  changelogTopic(storeName: string): string;
}

/**
 * A number that is committed with the offsets, such as the highest timestamp that an
 * operator has seen. It starts at -1.
 */
export interface Progress {
  value: number;
}

export type StorePlace = 'memory' | 'disk';

export interface StoreChange {
  readonly key: Uint8Array;
  /** Null for a tombstone. */
  readonly value: Uint8Array | null;
  /** Null: the time of writing. */
  readonly timestamp: number | null;
  readonly headers?: Headers;
}

export type RestoreCallback = (change: StoreChange) => void;

/** A store for a task's state (org.apache.kafka.streams.processor.StateStore). */
export interface StateStore {
  name(): string;
  init(context: StateStoreContext): void;
  /** Writes cached updates to the changelog and forwards them. */
  flush(): void;
  close(): void;
  /** True if the data survives the end of the process. */
  persistent(): boolean;
  isOpen(): boolean;
}

/** Creates one store per task (org.apache.kafka.streams.state.StoreBuilder). */
export interface StoreBuilder<S extends StateStore> {
  name(): string;
  build(): S;
  withCachingEnabled(): this;
  withCachingDisabled(): this;
  /** Adds a changelog topic, with these topic configurations in addition to the defaults. */
  withLoggingEnabled(config?: Readonly<{ [name: string]: string }>): this;
  withLoggingDisabled(): this;
  loggingEnabled(): boolean;
  logConfig(): Readonly<{ [name: string]: string }>;
  /** @internal Undefined means `default.dsl.store`. */
  readonly place?: StorePlace | undefined;
  /** Only for window and session stores: how long the changelog keeps records, in milliseconds. */
  retentionMs?(): number;
  /** Only for versioned stores: how long earlier versions are kept, in milliseconds. */
  historyRetentionMs?(): number;
}
