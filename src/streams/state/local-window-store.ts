import { KeyValue } from '../records/record.ts';
import { Window, type Windowed } from '../records/windowed.ts';
import { type BinaryKey, timeAt, timeToBinary } from './binary-key.ts';
import type { WindowedEntry } from './bytes-memory.ts';
import type { WindowStore } from './window-store.ts';
import { WindowedStore, type WindowedStoreOptions } from './windowed-store.ts';

export interface WindowStoreOptions<K, V> extends WindowedStoreOptions<K, V> {
  readonly windowSizeMs: number;
  /** True if several values may have the same key and time. Stream joins need this. */
  readonly retainsDuplicates: boolean;
  /**
   * Whether windows beyond the retention time are returned until they are deleted. Java does this
   * for the stores of `EmitStrategy.onWindowClose`, except those of sliding windows.
   */
  readonly returnsExpired?: boolean;
}

/** Keys end with the window's start (8 bytes) and a sequence number for duplicates (4 bytes). */
const suffixLength = 12;
const noSequence = '\0\0\0\0';

/** A window store, in memory or on disk. */
export class LocalWindowStore<K, V> extends WindowedStore<K, V> implements WindowStore<K, V> {
  readonly #options: WindowStoreOptions<K, V>;
  #sequence = 0;

  constructor(options: WindowStoreOptions<K, V>) {
    super(options, suffixLength);
    this.#options = options;
  }

  get isTimestamped(): boolean {
    return this.#options.isTimestamped;
  }

  put(key: K, value: V | null, windowStartMs: number): void {
    const serdes = this.serdes();
    const bytes = serdes.valueBytes(value);
    this.logged.put(this.#keyOf(serdes.binaryKey(key), windowStartMs), bytes);
    this.retention.observe(windowStartMs);
  }

  fetch(key: K, windowStartMs: number): V | null;
  fetch(key: K, fromMs: number, toMs: number): IterableIterator<KeyValue<number, V>>;
  fetch(key: K, fromMs: number, toMs?: number): V | null | IterableIterator<KeyValue<number, V>> {
    const serdes = this.serdes();
    const binaryKey = serdes.binaryKey(key);
    if (toMs === undefined) {
      if (fromMs < this.#from(fromMs)) return null;
      if (this.#options.retainsDuplicates) return null;
      const stored = this.entries.keyAt(binaryKey, fromMs);
      return stored === undefined ? null : serdes.value(this.entries.get(stored));
    }
    return this.#values(this.#between(binaryKey, fromMs, toMs));
  }

  backwardFetch(key: K, fromMs: number, toMs: number): IterableIterator<KeyValue<number, V>> {
    const binaryKey = this.serdes().binaryKey(key);
    return this.#values(this.#between(binaryKey, fromMs, toMs).toReversed());
  }

  fetchAll(fromMs: number, toMs: number): IterableIterator<KeyValue<Windowed<K>, V>> {
    return this.decoded(this.entries.allBetween(this.#from(fromMs), toMs));
  }

  all(): IterableIterator<KeyValue<Windowed<K>, V>> {
    return this.fetchAll(0, Number.MAX_SAFE_INTEGER);
  }

  protected windowOf(suffix: BinaryKey): Window {
    const startMs = timeAt(suffix, 0);
    return new Window(startMs, startMs + this.#options.windowSizeMs);
  }

  protected timestampOf(_window: Window, recordTimestamp: number): number {
    return recordTimestamp;
  }

  /** Returns a later time if the windows from `fromMs` have expired. */
  #from(fromMs: number): number {
    if (this.#options.returnsExpired === true) return fromMs;
    return Math.max(fromMs, this.retention.earliestMs);
  }

  #between(key: BinaryKey, fromMs: number, toMs: number): readonly WindowedEntry[] {
    return this.entries.between(key, this.#from(fromMs), toMs);
  }

  *#values(entries: readonly WindowedEntry[]): IterableIterator<KeyValue<number, V>> {
    const serdes = this.serdes();
    for (const { suffix, value } of entries) {
      yield new KeyValue(timeAt(suffix, 0), serdes.value(value) as V);
    }
  }

  /** Returns the key of the stored entry, or of a new one. */
  #keyOf(base: BinaryKey, startMs: number): BinaryKey {
    if (!this.#options.retainsDuplicates) {
      return this.entries.keyAt(base, startMs) ?? base + timeToBinary(startMs) + noSequence;
    }
    // With duplicates, null adds an entry without a value. It cannot delete one, because there may
    // be several.
    for (;;) {
      this.#sequence = (this.#sequence + 1) & 0x7fff_ffff;
      const key = base + timeToBinary(startMs) + timeToBinary(this.#sequence).slice(4);
      // The numbers start again after a restart, so a restored entry may have this key.
      if (this.entries.get(key) === null) return key;
    }
  }
}
