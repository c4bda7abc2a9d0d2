import { AbstractMap, type Entries, Entry } from './abstract-map.ts';
import { classNameOf } from './classes.ts';
import { compare } from './comparators.ts';
import { checkGrowth } from './exceptions.ts';
import { equals, hashCode, identityOf } from './objects.ts';
import { RedBlackTree } from './red-black-tree.ts';

/** Java turns a longer bucket into a tree, unless the table is small enough to grow instead. */
export const longestBucket = 8;
export const leastCapacityForTrees = 64;
export const shortestTree = 7;

export const powerOfTwoFrom = (least: number): number =>
  2 ** Math.ceil(Math.log2(Math.max(1, least)));

export class HashEntry<K, V> extends Entry<K, V> {
  readonly hash: number;

  constructor(key: K, value: V, hash: number) {
    super(key, value);
    this.hash = hash;
  }
}

/** The entries with one index, in the order of iteration. */
export type Bucket<K, V> = HashEntry<K, V>[];

/** Has the buckets of Java 25, because programs print a map, or break ties, in their order. */
export class HashMap<K, V> extends AbstractMap<K, V> {
  protected buckets: (Bucket<K, V> | undefined)[] = [];
  /** 0 until the first entry, unless the program has chosen one. */
  protected capacity = 0;
  #loadFactor = 0.75;
  #trees: WeakMap<Bucket<K, V>, RedBlackTree<HashEntry<K, V>>> | undefined;
  #size = 0;
  #changes = 0;

  constructor(capacity?: number, loadFactor?: number) {
    super();
    this.configure(capacity, loadFactor);
  }

  /** Takes the arguments of Java's constructor. */
  configure(capacity?: number, loadFactor = 0.75): void {
    this.capacity = capacity === undefined ? 0 : powerOfTwoFrom(Math.min(capacity, 2 ** 24));
    this.#loadFactor = loadFactor;
  }

  size(): number {
    return this.#size;
  }

  changes(): number {
    return this.#changes;
  }

  walk(): Entries<K, V> {
    const { buckets } = this;
    let [index, rest]: [number, Bucket<K, V>] = [0, []];
    return () => {
      while (rest.length === 0 && index < buckets.length) {
        const bucket = buckets[index++];
        if (bucket?.length === 1) return bucket[0];
        if (bucket) rest = bucket.toReversed();
      }
      return rest.pop();
    };
  }

  find(key: K): Entry<K, V> | undefined {
    const hash = spread(key);
    const bucket = this.buckets[hash & (this.capacity - 1)];
    if (bucket === undefined) return undefined;
    for (const entry of bucket)
      if (entry.hash === hash && (entry.key === key || equals(key, entry.key))) return entry;
    return undefined;
  }

  override putAll(other: AbstractMap<K, V>): this {
    const size = other.size();
    if (this.buckets.length === 0 && size > 0)
      this.capacity = Math.max(this.capacity, powerOfTwoFrom(size / this.#loadFactor));
    else while (this.buckets.length > 0 && size > this.#loadFactor * this.capacity) this.grow();
    return super.putAll(other);
  }

  /** `compute` and `merge` grow the table before they add, and `put` does so afterwards. */
  override compute(key: K, change: (key: K, old: V) => V | null): V {
    if (this.isFull()) this.grow();
    return super.compute(key, change);
  }

  unlink(given: Entry<K, V>, isInLoop = false): void {
    const entry = given as HashEntry<K, V>;
    const bucket = this.bucketOf(entry);
    if (!bucket.includes(entry)) return;
    bucket.splice(bucket.indexOf(entry), 1);
    this.countChange(-1);
    const tree = this.#trees?.get(bucket);
    if (tree === undefined) return;
    const { left, right } = tree.root ?? {};
    const node = tree.find(searchFor(entry));
    if (node === undefined || bucket.length === 0 || (!isInLoop && !(right && left?.left))) {
      this.#trees?.delete(bucket);
      return;
    }
    tree.delete(node);
    if (!isInLoop) moveRootToFront(bucket, tree);
  }

  protected link(key: K, value: V, isComputed: boolean): void {
    this.add(new HashEntry(key, value, spread(key)), isComputed);
  }

  protected add(entry: HashEntry<K, V>, isComputed: boolean): void {
    if (this.buckets.length === 0) {
      this.capacity ||= 16;
      this.buckets = new Array(this.capacity);
    }
    this.countChange(1);
    this.place(entry, isComputed);
    checkGrowth(this, this.#size, entry);
  }

  protected place(entry: HashEntry<K, V>, isComputed: boolean): void {
    const bucket = this.bucketOf(entry);
    const tree = this.#trees?.get(bucket);
    if (tree) {
      const parent = tree.insert(entry, searchFor(entry)).last;
      bucket.splice(bucket.indexOf(parent ?? entry) + 1, 0, entry);
      moveRootToFront(bucket, tree);
    } else if ((isComputed ? bucket.unshift(entry) + 1 : bucket.push(entry)) > longestBucket) {
      if (this.capacity < leastCapacityForTrees) this.grow();
      else this.#treeify(bucket);
    }
    if (!isComputed && this.isFull()) this.grow();
  }

  protected countChange(added: number): void {
    this.#size += added;
    this.#changes += 1;
  }

  protected isFull(): boolean {
    return this.#size > this.#loadFactor * this.capacity;
  }

  protected bucketOf({ hash }: HashEntry<K, V>): Bucket<K, V> {
    const index = hash & (this.capacity - 1);
    this.buckets[index] ??= [];
    return this.buckets[index];
  }

  protected grow(): void {
    const old = this.buckets;
    this.capacity *= 2;
    this.buckets = new Array(this.capacity);
    for (const bucket of old) {
      const first = bucket?.[0];
      if (bucket === undefined || first === undefined) continue;
      if (bucket.length > 1) this.split(bucket);
      else this.buckets[first.hash & (this.capacity - 1)] = [first];
    }
  }

  /** Moves a bucket's entries into the larger table. */
  protected split(bucket: Bucket<K, V>): void {
    for (const entry of bucket) this.bucketOf(entry).push(entry);
    const tree = this.#trees?.get(bucket);
    for (const half of tree ? new Set(bucket.map((entry) => this.bucketOf(entry))) : []) {
      if (half.length < shortestTree) continue;
      if (tree && half.length === bucket.length) this.#trees?.set(half, tree);
      else this.#treeify(half);
    }
  }

  #treeify(bucket: Bucket<K, V>): void {
    const tree = new RedBlackTree<HashEntry<K, V>>();
    for (const entry of bucket) tree.insert(entry, searchFor(entry));
    this.#trees ??= new WeakMap();
    this.#trees.set(bucket, tree);
    moveRootToFront(bucket, tree);
  }
}

export function spread(key: unknown): number {
  const hash = hashCode(key);
  return hash ^ (hash >>> 16);
}

function moveRootToFront<K, V>(
  bucket: Bucket<K, V>,
  { root }: RedBlackTree<HashEntry<K, V>>,
): void {
  if (root) bucket.unshift(...bucket.splice(bucket.indexOf(root.item), 1));
}

/** Java orders a tree by the keys' hashes, then by their own order, and then by chance. */
function searchFor<K, V>(entry: HashEntry<K, V>): (other: HashEntry<K, V>) => number {
  const { key, hash } = entry;
  const isComparable = key !== null && (typeof key !== 'object' || 'compareTo' in key);
  return (other) => {
    if (hash !== other.hash) return hash - other.hash;
    const isAlike =
      isComparable && other.key !== null && classNameOf(key) === classNameOf(other.key);
    return (isAlike && compare(key, other.key)) || identityOf(entry) - identityOf(other);
  };
}
