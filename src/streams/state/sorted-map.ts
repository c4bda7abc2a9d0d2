import type { BinaryKey } from './binary-key.ts';
import { KeyTable } from './key-table.ts';
import { SortedKeys } from './sorted-keys.ts';

/** A `KeyTable` that returns ranges of its keys. It keeps them sorted only after the first such request. */
export class SortedMap {
  readonly #values = new KeyTable();
  #sorted: SortedKeys | undefined;

  get size(): number {
    return this.#values.size;
  }

  get(key: BinaryKey, suffix = ''): number | undefined {
    return this.#values.get(key, suffix);
  }

  set(key: BinaryKey, value: number, suffix = ''): void {
    const sizeBefore = this.#values.size;
    this.#values.set(key, value, suffix);
    if (this.#values.size !== sizeBefore) this.#sorted?.add(key + suffix);
  }

  delete(key: BinaryKey): void {
    if (this.#values.delete(key)) this.#sorted?.delete(key);
  }

  /** Returns the sorted keys from `from` to `to`, both inclusive. Null means no limit. */
  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[] {
    this.#sorted ??= new SortedKeys(this.#values.keys());
    return this.#sorted.between(from, to);
  }
}
