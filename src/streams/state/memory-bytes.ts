import type { BinaryKey } from './binary-key.ts';
import type { KeyValueBytes } from './bytes-memory.ts';
import { SortedMap } from './sorted-map.ts';
import { ValueSlab } from './value-slab.ts';

/** Serialized entries in memory. */
export class MemoryBytes implements KeyValueBytes {
  #slots = new SortedMap();
  #values = new ValueSlab();

  get size(): number {
    return this.#slots.size;
  }

  get(key: BinaryKey, suffix = ''): Uint8Array | null {
    const slot = this.#slots.get(key, suffix);
    return slot === undefined ? null : this.#values.get(slot);
  }

  put(key: BinaryKey, value: Uint8Array | null, suffix = ''): void {
    const slot = this.#slots.get(key, suffix);
    if (value !== null) {
      const next = slot === undefined ? this.#values.add(value) : this.#values.replace(slot, value);
      if (next !== slot) this.#slots.set(key, next, suffix);
    } else if (slot !== undefined) {
      this.#values.remove(slot);
      this.#slots.delete(key + suffix);
    }
  }

  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[] {
    return this.#slots.keys(from, to);
  }

  clear(): void {
    this.#slots = new SortedMap();
    this.#values = new ValueSlab();
  }
}
