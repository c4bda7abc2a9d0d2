import { type BinaryKey, timeToBinary } from './binary-key.ts';
import type { KeyValueBytes, WindowedBytes, WindowedEntry } from './bytes-memory.ts';

const valuePrefix = 'v';
const indexPrefix = 't';
const noValue = Uint8Array.of(0);

/**
 * Windows or sessions on disk. Each entry has two keys there, as in Java's
 * RocksDBTimeOrderedWindowStore. One starts with the base and has the value. The other starts with
 * the time, so that queries by time and the retention do not read all entries.
 */
export class DiskWindows implements WindowedBytes {
  readonly #disk: KeyValueBytes;
  readonly #suffixLength: number;

  constructor(disk: KeyValueBytes, suffixLength: number) {
    this.#disk = disk;
    this.#suffixLength = suffixLength;
  }

  get(key: BinaryKey): Uint8Array | null {
    const end = key.length - this.#suffixLength;
    return this.#disk.get(prefixOf(key.slice(0, end)) + key.slice(end));
  }

  put(key: BinaryKey, value: Uint8Array | null): void {
    const base = key.slice(0, -this.#suffixLength);
    const suffix = key.slice(base.length);
    this.#disk.put(prefixOf(base) + suffix, value);
    this.#disk.put(indexPrefix + suffix + base, value === null ? null : noValue);
  }

  keyAt(base: BinaryKey, timeMs: number): BinaryKey | undefined {
    const [suffix] = this.#range(prefixOf(base), timeMs, timeMs);
    return suffix === undefined ? undefined : base + suffix;
  }

  between(base: BinaryKey, fromMs: number, toMs: number): readonly WindowedEntry[] {
    return this.#range(prefixOf(base), fromMs, toMs).map((suffix) => this.#entry(base, suffix));
  }

  allBetween(fromMs: number, toMs: number): readonly WindowedEntry[] {
    return this.#indexed(fromMs, toMs).map(({ base, suffix }) => this.#entry(base, suffix));
  }

  expire(beforeMs: number): void {
    for (const { base, suffix } of this.#indexed(0, beforeMs - 1)) this.put(base + suffix, null);
  }

  clear(): void {
    this.#disk.clear();
  }

  #entry(base: BinaryKey, suffix: BinaryKey): WindowedEntry {
    return { base, suffix, value: this.#disk.get(prefixOf(base) + suffix) as Uint8Array };
  }

  #indexed(fromMs: number, toMs: number): readonly Omit<WindowedEntry, 'value'>[] {
    return this.#range(indexPrefix, fromMs, toMs).map((key) => ({
      suffix: key.slice(0, this.#suffixLength),
      base: key.slice(this.#suffixLength),
    }));
  }

  /** Returns the keys in which one of these times follows the prefix, without the prefix. */
  #range(prefix: BinaryKey, fromMs: number, toMs: number): readonly BinaryKey[] {
    // A suffix is longer than a time, so all keys with the time `toMs + 1` come after this limit.
    const keys = this.#disk.keys(prefix + timeToBinary(fromMs), prefix + timeToBinary(toMs + 1));
    return keys.map((key) => key.slice(prefix.length));
  }
}

/** The length keeps the entries of a base apart from those of a longer base that starts with it. */
function prefixOf(base: BinaryKey): BinaryKey {
  return `${valuePrefix}${base.length}:${base}`;
}
