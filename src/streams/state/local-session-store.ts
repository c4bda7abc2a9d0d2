import { KeyValue, Record } from '../records/record.ts';
import { Window, Windowed } from '../records/windowed.ts';
import { type BinaryKey, timeAt, timeToBinary } from './binary-key.ts';
import type { FlushedChange, FlushingStore } from './flushing-store.ts';
import { LoggedBytes, type LoggedBytesOptions } from './logged-bytes.ts';
import { Retention } from './retention.ts';
import type { StateStoreContext } from './state-store.ts';
import { type SerdeChoice, StoreSerdes } from './store-serdes.ts';
import { SuffixedBytes } from './suffixed-bytes.ts';
import type { SessionStore } from './window-store.ts';

export interface SessionStoreOptions<K, V> extends LoggedBytesOptions {
  readonly serdes: SerdeChoice<K, V>;
  readonly retentionMs: number;
}

/** Keys end with the session's end and start, 8 bytes each. */
const suffixLength = 16;

/** A session store in memory. */
export class LocalSessionStore<K, V> implements SessionStore<K, V>, FlushingStore<Windowed<K>, V> {
  readonly #options: SessionStoreOptions<K, V>;
  readonly #memory = new SuffixedBytes(suffixLength);
  readonly #bytes: LoggedBytes;
  readonly #retention: Retention;
  #openSerdes: StoreSerdes<K, V> | undefined;

  constructor(options: SessionStoreOptions<K, V>) {
    this.#options = options;
    this.#bytes = new LoggedBytes(options, this.#memory);
    this.#retention = new Retention(this.#memory, options.retentionMs);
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
      // Updates of a session have the timestamp of the session's end.
      const timestamp = windowed.window().end();
      listener({
        newValue: serdes.value(newValue),
        oldValue: serdes.value(oldValue),
        record: new Record(windowed, null, timestamp, context.headers),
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

  put(sessionKey: Windowed<K>, value: V | null): void {
    const serdes = this.#serdes();
    const window = sessionKey.window();
    const suffix = timeToBinary(window.end()) + timeToBinary(window.start());
    const key = serdes.binaryKey(sessionKey.key()) + suffix;
    const isExpired = window.end() < this.#retention.earliestMs;
    // As in Java, the deletion of a session beyond the retention time is not forwarded.
    if (value === null && isExpired) this.#memory.put(key, null);
    else this.#bytes.put(key, serdes.valueBytes(value));
    this.#retention.observe(window.end());
  }

  remove(sessionKey: Windowed<K>): void {
    this.put(sessionKey, null);
  }

  *findSessions(
    key: K,
    earliestEndMs: number,
    latestStartMs: number,
  ): IterableIterator<KeyValue<Windowed<K>, V>> {
    const serdes = this.#serdes();
    const base = serdes.binaryKey(key);
    const last = timeToBinary(Number.MAX_SAFE_INTEGER);
    for (const { suffix, value } of this.#memory.between(base, timeToBinary(earliestEndMs), last)) {
      if (latestStartMs < timeAt(suffix, 8)) continue;
      yield new KeyValue(this.#windowed(base, suffix), serdes.value(value) as V);
    }
  }

  *findSessionsEnding(fromMs: number, toMs: number): IterableIterator<KeyValue<Windowed<K>, V>> {
    const serdes = this.#serdes();
    const entries = this.#memory.allBetween(timeToBinary(fromMs), timeToBinary(toMs));
    for (const { base, suffix, value } of entries) {
      yield new KeyValue(this.#windowed(base, suffix), serdes.value(value) as V);
    }
  }

  fetch(key: K): IterableIterator<KeyValue<Windowed<K>, V>> {
    return this.findSessions(key, 0, Number.MAX_SAFE_INTEGER);
  }

  #serdes(): StoreSerdes<K, V> {
    this.#bytes.checkOpen();
    return this.#openSerdes as StoreSerdes<K, V>;
  }

  #windowed(base: BinaryKey, suffix: BinaryKey): Windowed<K> {
    const window = new Window(timeAt(suffix, 8), timeAt(suffix, 0));
    return new Windowed(this.#serdes().key(base), window);
  }
}
