import type { BinaryKey } from './binary-key.ts';

/** With more new or deleted keys than this, one sort replaces the single insertions. */
const unsortedMax = 64;

/** A map that returns ranges of its keys. It sorts them only when a range is requested. */
export class SortedMap<V> {
  readonly #values = new Map<BinaryKey, V>();
  #sorted: BinaryKey[] | undefined;
  /** Keys that were added or deleted since `#sorted` was last updated. */
  #unsorted: BinaryKey[] = [];

  get size(): number {
    return this.#values.size;
  }

  get(key: BinaryKey): V | undefined {
    return this.#values.get(key);
  }

  set(key: BinaryKey, value: V): void {
    const sizeBefore = this.#values.size;
    this.#values.set(key, value);
    if (this.#values.size !== sizeBefore) this.#markUnsorted(key);
  }

  delete(key: BinaryKey): void {
    if (this.#values.delete(key)) this.#markUnsorted(key);
  }

  /** Returns the sorted keys from `from` to `to`, both inclusive. Null means no limit. */
  keys(from: BinaryKey | null, to: BinaryKey | null): readonly BinaryKey[] {
    const keys = this.#sort();
    const start = from === null ? 0 : firstAtLeast(keys, from);
    let end = to === null ? keys.length : firstAtLeast(keys, to);
    if (keys[end] === to) end += 1;
    return keys.slice(start, end);
  }

  #markUnsorted(key: BinaryKey): void {
    if (this.#sorted === undefined) return;
    if (this.#unsorted.push(key) <= unsortedMax) return;
    this.#sorted = undefined;
    this.#unsorted = [];
  }

  #sort(): readonly BinaryKey[] {
    this.#sorted ??= [...this.#values.keys()].sort();
    const keys = this.#sorted;
    for (const key of this.#unsorted.splice(0)) {
      const index = firstAtLeast(keys, key);
      const isListed = keys[index] === key;
      if (isListed === this.#values.has(key)) continue;
      if (isListed) keys.splice(index, 1);
      else keys.splice(index, 0, key);
    }
    return keys;
  }
}

function firstAtLeast(keys: readonly BinaryKey[], wanted: BinaryKey): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((keys[middle] ?? '') < wanted) low = middle + 1;
    else high = middle;
  }
  return low;
}
