import type { KeyValue } from '../records/record.ts';
import { Window, type Windowed } from '../records/windowed.ts';
import { type BinaryKey, timeAt, timeToBinary } from './binary-key.ts';
import type { SessionStore } from './window-store.ts';
import { WindowedStore, type WindowedStoreOptions } from './windowed-store.ts';

/** Keys end with the session's end and start, 8 bytes each. */
const suffixLength = 16;

/** A session store, in memory or on disk. */
export class LocalSessionStore<K, V> extends WindowedStore<K, V> implements SessionStore<K, V> {
  constructor(options: WindowedStoreOptions<K, V>) {
    super(options, suffixLength);
  }

  put(sessionKey: Windowed<K>, value: V | null): void {
    const serdes = this.serdes();
    const window = sessionKey.window();
    const suffix = timeToBinary(window.end()) + timeToBinary(window.start());
    const key = serdes.binaryKey(sessionKey.key()) + suffix;
    const isExpired = window.end() < this.retention.earliestMs;
    // As in Java, the deletion of a session beyond the retention time is not forwarded.
    if (value === null && isExpired) this.entries.put(key, null);
    else this.logged.put(key, serdes.valueBytes(value));
    this.retention.observe(window.end());
  }

  remove(sessionKey: Windowed<K>): void {
    this.put(sessionKey, null);
  }

  findSessions(
    key: K,
    earliestEndMs: number,
    latestStartMs: number,
  ): IterableIterator<KeyValue<Windowed<K>, V>> {
    const base = this.serdes().binaryKey(key);
    const ending = this.entries.between(base, earliestEndMs, Number.MAX_SAFE_INTEGER);
    return this.decoded(ending.filter(({ suffix }) => timeAt(suffix, 8) <= latestStartMs));
  }

  findSessionsEnding(fromMs: number, toMs: number): IterableIterator<KeyValue<Windowed<K>, V>> {
    return this.decoded(this.entries.allBetween(fromMs, toMs));
  }

  fetch(key: K): IterableIterator<KeyValue<Windowed<K>, V>> {
    return this.findSessions(key, 0, Number.MAX_SAFE_INTEGER);
  }

  protected windowOf(suffix: BinaryKey): Window {
    return new Window(timeAt(suffix, 8), timeAt(suffix, 0));
  }

  protected timestampOf(window: Window): number {
    return window.end();
  }
}
