import type { BinaryKey } from './binary-key.ts';
import type { KeyValueBytes } from './bytes-memory.ts';
import { SortedMap } from './sorted-map.ts';

/** Serialized entries in memory. */
export class MemoryBytes implements KeyValueBytes {
  #values = new SortedMap<Uint8Array>();

  get size(): number {
    return this.#values.size;
  }

  get(key: BinaryKey): Uint8Array | null {
    return this.#values.get(key) ?? null;
  }

  put(key: BinaryKey, value: Uint8Array | null): void {
    if (value === null) this.#values.delete(key);
    else this.#values.set(key, value);
  }

  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[] {
    return this.#values.keys(from, to);
  }

  clear(): void {
    this.#values = new SortedMap();
  }
}
