/**
 * Changes are merged into a new base when there are more than this, and more than the square root of the base's size.
 */
const CHANGES_MIN = 64;

/**
 * A large map: an immutable base and a few changes on top. A new version copies only the changes, about the square
 * root of the map's size. Iterates in the order of a plain map.
 */
export class LayeredMap<K, V> implements ReadonlyMap<K, V> {
  readonly #base: ReadonlyMap<K, V>;
  /** New entries, and entries of the base with a new value. */
  readonly #changed: Map<K, V>;
  /** Removed keys of the base. A key stays here even if it was added again. */
  readonly #removed: Set<K>;
  #size: number;

  /** Uses `base` without a copy. The caller must not change it any more. */
  constructor(base: ReadonlyMap<K, V>, changed = new Map<K, V>(), removed = new Set<K>()) {
    this.#base = base;
    this.#changed = changed;
    this.#removed = removed;
    this.#size = base.size - removed.size;
    for (const key of changed.keys()) if (!this.#isInPlace(key)) this.#size++;
  }

  get size(): number {
    return this.#size;
  }

  /** Returns a copy. Changes of the copy do not affect this map. */
  fork(): LayeredMap<K, V> {
    const limit = Math.max(CHANGES_MIN, Math.sqrt(this.#base.size));
    if (limit < this.#changed.size + this.#removed.size) return new LayeredMap(new Map(this));
    return new LayeredMap(this.#base, new Map(this.#changed), new Set(this.#removed));
  }

  get(key: K): V | undefined {
    const changed = this.#changed.get(key);
    if (changed !== undefined || this.#changed.has(key)) return changed;
    return this.#removed.has(key) ? undefined : this.#base.get(key);
  }

  has(key: K): boolean {
    return this.#changed.has(key) || this.#isInPlace(key);
  }

  /** Call it only while no other code uses this version. */
  set(key: K, value: V): void {
    if (!this.has(key)) this.#size++;
    this.#changed.set(key, value);
  }

  /** Call it only while no other code uses this version. */
  delete(key: K): boolean {
    if (!this.has(key)) return false;
    this.#size--;
    this.#changed.delete(key);
    if (this.#base.has(key)) this.#removed.add(key);
    return true;
  }

  *entries(): Generator<[K, V], undefined> {
    for (const [key, value] of this.#base) {
      if (this.#removed.has(key)) continue;
      const changed = this.#changed.get(key);
      yield [key, changed ?? value];
    }
    for (const entry of this.#changed) if (!this.#isInPlace(entry[0])) yield entry;
    return undefined;
  }

  *keys(): Generator<K, undefined> {
    for (const [key] of this.entries()) yield key;
    return undefined;
  }

  *values(): Generator<V, undefined> {
    for (const [, value] of this.entries()) yield value;
    return undefined;
  }

  [Symbol.iterator](): Generator<[K, V], undefined> {
    return this.entries();
  }

  forEach(visit: (value: V, key: K, map: ReadonlyMap<K, V>) => void): void {
    for (const [key, value] of this.entries()) visit(value, key, this);
  }

  /** Returns whether the key still has its place in the base. */
  #isInPlace(key: K): boolean {
    return this.#base.has(key) && !this.#removed.has(key);
  }
}
