import { IllegalArgumentException, InvalidStateStoreException } from '../records/exceptions.ts';
import { type Instant, toTimeLimit, toTimestamp } from '../records/timestamps.ts';
import { type BinaryKey, timeAt, timeToBinary, toBinaryKey, toBytes } from './binary-key.ts';
import type { StoredBytes, WindowedBytes } from './bytes-memory.ts';
import { DiskWindows } from './disk-windows.ts';
import { MemoryWindows } from './memory-windows.ts';
import { Retention } from './retention.ts';
import type { StateStoreContext } from './state-store.ts';
import { type SerdeChoice, StoreSerdes } from './store-serdes.ts';
import { foreverMs, type Version, VersionHistory, versionSuffixLength } from './version-history.ts';
import {
  PUT_RETURN_CODE_NOT_PUT,
  PUT_RETURN_CODE_VALID_TO_UNDEFINED,
  type VersionedKeyValueStore,
  VersionedRecord,
} from './versioned-store.ts';

interface VersionedStoreOptions<K, V> {
  readonly name: string;
  readonly isLogged: boolean;
  readonly serdes: SerdeChoice<K, V>;
  readonly historyRetentionMs: number;
}

/**
 * The key of the store's highest timestamp on disk. The changelog also has the refused versions, so a
 * restore that continues on disk needs this time to refuse them again.
 */
const streamTimeKey = 'streamTime';

/** A versioned store, in memory or on disk. As in Java, it has no cache. */
export class LocalVersionedStore<K, V> implements VersionedKeyValueStore<K, V> {
  readonly #options: VersionedStoreOptions<K, V>;
  readonly #retention: Retention;
  #entries: WindowedBytes = new MemoryWindows(versionSuffixLength);
  #history = new VersionHistory(this.#entries);
  #disk: StoredBytes | undefined;
  #open: { readonly context: StateStoreContext; readonly serdes: StoreSerdes<K, V> } | undefined;

  constructor(options: VersionedStoreOptions<K, V>) {
    this.#options = options;
    this.#retention = new Retention(options.historyRetentionMs, (timeMs) =>
      this.#entries.expire(timeMs),
    );
  }

  name(): string {
    return this.#options.name;
  }

  init(context: StateStoreContext): void {
    const { name, serdes } = this.#options;
    this.#open = { context, serdes: new StoreSerdes(context, name, serdes) };
    this.#disk = context.openOnDisk(name, 'disk');
    if (this.#disk !== undefined) {
      this.#entries = new DiskWindows(this.#disk, versionSuffixLength);
      this.#history = new VersionHistory(this.#entries);
    }
    context.register(this, ({ key, value, timestamp }) => {
      this.#add(toBinaryKey(key), value?.slice() ?? null, timestamp ?? 0);
    });
  }

  put(key: K, value: V | null, timestamp: Instant): number {
    const { context, serdes } = this.#checkOpen();
    const timeMs = toTimestamp(timestamp, 'VersionedKeyValueStore.put');
    if (timeMs < 0)
      throw new IllegalArgumentException(
        `A version's timestamp cannot be negative; it is ${timeMs}`,
      );
    const binaryKey = serdes.binaryKey(key);
    const bytes = serdes.valueBytes(value);
    const validToMs = this.#add(binaryKey, bytes, timeMs);
    if (validToMs === PUT_RETURN_CODE_NOT_PUT) context.skip(this.name(), 'expired put');
    if (this.#options.isLogged)
      context.logChange(this.name(), { key: toBytes(binaryKey), value: bytes, timestamp: timeMs });
    return validToMs;
  }

  delete(key: K, timestamp: Instant): VersionedRecord<V> | null {
    const before = this.get(key, timestamp);
    return this.put(key, null, timestamp) === PUT_RETURN_CODE_NOT_PUT ? null : before;
  }

  get(key: K, asOfTimestamp?: Instant): VersionedRecord<V> | null {
    const timeMs = asOfTimestamp ?? foreverMs;
    return this.versions(key, timeMs, timeMs)[0] ?? null;
  }

  /** Returns the versions that were valid at some time within these limits, earliest first. */
  versions(key: K, from: Instant, to: Instant): readonly VersionedRecord<V>[] {
    const { serdes } = this.#checkOpen();
    const limitOf = (time: Instant) =>
      Math.min(toTimeLimit(time, 'A query of a store'), foreverMs - 1);
    const toMs = limitOf(to);
    const startMs = this.#historyStartMs();
    // Before the history, only the latest version is known.
    const fromMs = toMs < startMs ? foreverMs - 1 : Math.max(limitOf(from), startMs);
    return this.#history
      .between(serdes.binaryKey(key), fromMs, toMs)
      .map((version) => recordOf(serdes.value(version.value) as V, version));
  }

  flush(): void {}

  close(): void {
    this.#open = undefined;
    this.#entries.clear();
  }

  persistent(): boolean {
    return this.#disk !== undefined;
  }

  isOpen(): boolean {
    return this.#open !== undefined;
  }

  #add(key: BinaryKey, value: Uint8Array | null, timeMs: number): number {
    if (timeMs < this.#historyStartMs()) return PUT_RETURN_CODE_NOT_PUT;
    if (this.#retention.latest.value < timeMs) {
      this.#disk?.put(streamTimeKey, toBytes(timeToBinary(timeMs)));
      this.#retention.observe(timeMs);
    }
    const toMs = this.#history.add(key, value, timeMs);
    return toMs === foreverMs ? PUT_RETURN_CODE_VALID_TO_UNDEFINED : toMs;
  }

  #historyStartMs(): number {
    const { latest } = this.#retention;
    // Not read in `init`, because the restore may clear the disk after that.
    const stored = latest.value < 0 ? this.#disk?.get(streamTimeKey) : null;
    if (stored) latest.value = timeAt(toBinaryKey(stored), 0);
    return latest.value - this.#options.historyRetentionMs;
  }

  #checkOpen() {
    if (this.#open !== undefined) return this.#open;
    throw new InvalidStateStoreException(`Store ${this.name()} is currently closed`);
  }
}

function recordOf<V>(value: V, { fromMs, toMs }: Version): VersionedRecord<V> {
  return new VersionedRecord(value, fromMs, toMs === foreverMs ? null : toMs);
}
