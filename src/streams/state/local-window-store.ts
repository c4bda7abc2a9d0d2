import { KeyValue, Record } from '../records/record.ts';
import { Window, Windowed } from '../records/windowed.ts';
import { type BinaryKey, timeAt, timeToBinary } from './binary-key.ts';
import type { FlushedChange, FlushingStore } from './flushing-store.ts';
import { LoggedBytes, type LoggedBytesOptions } from './logged-bytes.ts';
import { Retention } from './retention.ts';
import type { StateStoreContext } from './state-store.ts';
import { type SerdeChoice, StoreSerdes } from './store-serdes.ts';
import { SuffixedBytes, type SuffixedEntry } from './suffixed-bytes.ts';
import type { WindowStore } from './window-store.ts';

export interface WindowStoreOptions<K, V> extends LoggedBytesOptions {
  readonly serdes: SerdeChoice<K, V>;
  readonly windowSizeMs: number;
  readonly retentionMs: number;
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

/** A window store in memory. */
export class LocalWindowStore<K, V> implements WindowStore<K, V>, FlushingStore<Windowed<K>, V> {
  readonly #options: WindowStoreOptions<K, V>;
  readonly #memory = new SuffixedBytes(suffixLength);
  readonly #bytes: LoggedBytes;
  readonly #retention: Retention;
  #openSerdes: StoreSerdes<K, V> | undefined;
  #sequence = 0;

  constructor(options: WindowStoreOptions<K, V>) {
    this.#options = options;
    this.#bytes = new LoggedBytes(options, this.#memory);
    this.#retention = new Retention(this.#memory, options.retentionMs);
  }

  get isTimestamped(): boolean {
    return this.#options.isTimestamped;
  }

  name(): string {
    return this.#options.name;
  }

  init(context: StateStoreContext): void {
    this.#openSerdes = new StoreSerdes(context, this.#options.name, this.#options.serdes);
    this.#bytes.open(context);
    context.register(this, (change) => {
      const key = this.#bytes.restore(change);
      this.#retention.observe(timeAt(this.#memory.split(key).suffix, 0));
    });
  }

  setFlushListener(
    listener: (change: FlushedChange<Windowed<K>, V>) => void,
    sendsOldValues: boolean,
  ): boolean {
    return this.#bytes.setFlushListener(({ key, newValue, oldValue, context }) => {
      const serdes = this.#serdes();
      const { base, suffix } = this.#memory.split(key);
      const windowed = this.#windowed(base, suffix);
      listener({
        newValue: serdes.value(newValue),
        oldValue: serdes.value(oldValue),
        record: new Record(windowed, null, context.timestamp, context.headers),
      });
    }, sendsOldValues);
  }

  flush(): void {
    this.#bytes.flush();
  }

  close(): void {
    this.#bytes.close();
  }

  persistent(): boolean {
    return false;
  }

  isOpen(): boolean {
    return this.#bytes.isOpen;
  }

  put(key: K, value: V | null, windowStartMs: number): void {
    const serdes = this.#serdes();
    const bytes = serdes.valueBytes(value);
    this.#bytes.put(this.#keyOf(serdes.binaryKey(key), windowStartMs), bytes);
    this.#retention.observe(windowStartMs);
  }

  fetch(key: K, windowStartMs: number): V | null;
  fetch(key: K, fromMs: number, toMs: number): IterableIterator<KeyValue<number, V>>;
  fetch(key: K, fromMs: number, toMs?: number): V | null | IterableIterator<KeyValue<number, V>> {
    const serdes = this.#serdes();
    const binaryKey = serdes.binaryKey(key);
    if (toMs === undefined) {
      if (fromMs < this.#from(fromMs)) return null;
      if (this.#options.retainsDuplicates) return null;
      const stored = this.#memory.keyAt(binaryKey, fromMs);
      return stored === undefined ? null : serdes.value(this.#memory.get(stored));
    }
    return this.#values(this.#between(binaryKey, fromMs, toMs));
  }

  backwardFetch(key: K, fromMs: number, toMs: number): IterableIterator<KeyValue<number, V>> {
    const binaryKey = this.#serdes().binaryKey(key);
    return this.#values(this.#between(binaryKey, fromMs, toMs).toReversed());
  }

  *fetchAll(fromMs: number, toMs: number): IterableIterator<KeyValue<Windowed<K>, V>> {
    const serdes = this.#serdes();
    const entries = this.#memory.allBetween(timeToBinary(this.#from(fromMs)), timeToBinary(toMs));
    for (const { base, suffix, value } of entries) {
      yield new KeyValue(this.#windowed(base, suffix), serdes.value(value) as V);
    }
  }

  all(): IterableIterator<KeyValue<Windowed<K>, V>> {
    return this.fetchAll(0, Number.MAX_SAFE_INTEGER);
  }

  #serdes(): StoreSerdes<K, V> {
    this.#bytes.checkOpen();
    return this.#openSerdes as StoreSerdes<K, V>;
  }

  /** Returns a later time if the windows from `fromMs` have expired. */
  #from(fromMs: number): number {
    if (this.#options.returnsExpired === true) return fromMs;
    return Math.max(fromMs, this.#retention.earliestMs);
  }

  #between(key: BinaryKey, fromMs: number, toMs: number): readonly SuffixedEntry[] {
    const earliestMs = this.#from(fromMs);
    if (toMs < earliestMs || toMs < 0) return [];
    return this.#memory.between(key, timeToBinary(earliestMs), timeToBinary(toMs));
  }

  *#values(entries: readonly SuffixedEntry[]): IterableIterator<KeyValue<number, V>> {
    const serdes = this.#serdes();
    for (const { suffix, value } of entries) {
      yield new KeyValue(timeAt(suffix, 0), serdes.value(value) as V);
    }
  }

  #windowed(base: BinaryKey, suffix: BinaryKey): Windowed<K> {
    const startMs = timeAt(suffix, 0);
    const window = new Window(startMs, startMs + this.#options.windowSizeMs);
    return new Windowed(this.#serdes().key(base), window);
  }

  /** Returns the key of the stored entry, or of a new one. */
  #keyOf(base: BinaryKey, startMs: number): BinaryKey {
    if (!this.#options.retainsDuplicates) {
      return this.#memory.keyAt(base, startMs) ?? base + timeToBinary(startMs) + noSequence;
    }
    // With duplicates, null adds an entry without a value. It cannot delete one, because there may
    // be several.
    this.#sequence = (this.#sequence + 1) & 0x7fff_ffff;
    return base + timeToBinary(startMs) + timeToBinary(this.#sequence).slice(4);
  }
}
