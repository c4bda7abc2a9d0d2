import { IllegalArgumentException } from '../../../streams/records/exceptions.ts';
import { AbstractMap, type Entries, Entry, MapSet } from './abstract-map.ts';
import { nameClasses } from './classes.ts';
import { type Comparator, compare, reversed } from './comparators.ts';
import { checkGrowth, notNull } from './exceptions.ts';
import { none } from './objects.ts';
import { RedBlackTree } from './red-black-tree.ts';

interface Bound<K> {
  readonly key: K;
  readonly isInclusive: boolean;
}

/** What a map shares with its views. */
interface Shared<K, V> {
  readonly tree: RedBlackTree<Entry<K, V>>;
  readonly order: Comparator<K>;
  size: number;
  changes: number;
}

/** The part of the tree that a view shows, in the tree's own order. */
interface Range<K> {
  readonly low?: Bound<K> | undefined;
  readonly high?: Bound<K> | undefined;
  readonly isDescending?: boolean;
}

export class TreeMap<K, V> extends AbstractMap<K, V> {
  #shared: Shared<K, V>;
  #range: Range<K> = {};

  constructor(order?: Comparator<K> | null) {
    super();
    this.#shared = { tree: new RedBlackTree(), order: order ?? compare, size: 0, changes: 0 };
  }

  static copyOf<K, V>(other: TreeMap<K, V>): TreeMap<K, V> {
    return new TreeMap<K, V>(other.order).putAll(other);
  }

  get order(): Comparator<K> {
    return this.#range.isDescending ? reversed(this.#shared.order) : this.#shared.order;
  }

  size(): number {
    if (!this.#range.low && !this.#range.high) return this.#shared.size;
    let count = 0;
    for (const next = this.walk(); next();) count += 1;
    return count;
  }

  override isEmpty(): boolean {
    return this.#seek(false) === undefined;
  }

  changes(): number {
    return this.#shared.changes;
  }

  walk(): Entries<K, V> {
    let last: Entry<K, V> | undefined;
    return () => {
      last = this.#seek(false, last && { key: last.key, isInclusive: false });
      return last;
    };
  }

  find(key: K): Entry<K, V> | undefined {
    const { tree, order } = this.#shared;
    if (order === compare) notNull(key);
    return this.#isInRange(key) ? tree.find((entry) => order(key, entry.key))?.item : undefined;
  }

  unlink({ key }: Entry<K, V>): void {
    const { tree, order } = this.#shared;
    tree.delete(notNull(tree.find((entry) => order(key, entry.key))));
    this.#shared.size -= 1;
    this.#shared.changes += 1;
  }

  /** Returns a copy of the first or last entry. With a key, this is the nearest one after it, or before it. */
  nearest(isLast: boolean, ...from: [] | [key: K, isInclusive: boolean]): Entry<K, V> {
    const entry = this.#seek(
      isLast,
      from.length === 0 ? undefined : { key: from[0], isInclusive: from[1] },
    );
    return entry ? new Entry(entry.key, entry.value) : none;
  }

  poll(isLast: boolean): Entry<K, V> {
    const entry = this.nearest(isLast);
    if (entry) this.unlink(entry);
    return entry;
  }

  descendingMap(): TreeMap<K, V> {
    return this.#view({ isDescending: !this.#range.isDescending });
  }

  headMap(key: K, isInclusive = false): TreeMap<K, V> {
    return this.#view({ [this.#range.isDescending ? 'low' : 'high']: { key, isInclusive } });
  }

  tailMap(key: K, isInclusive = true): TreeMap<K, V> {
    return this.#view({ [this.#range.isDescending ? 'high' : 'low']: { key, isInclusive } });
  }

  subMap(from: K, hasFrom: boolean, to: K, hasTo: boolean): TreeMap<K, V> {
    if (this.order(from, to) > 0) throw new IllegalArgumentException('fromKey > toKey');
    return this.tailMap(from, hasFrom).headMap(to, hasTo);
  }

  /** Walks the tree once, as Java does. */
  override put(key: K, value: V): V {
    const { tree, order, size } = this.#shared;
    if (order === compare) notNull(key);
    if (!this.#isInRange(key)) throw new IllegalArgumentException('key out of range');
    // Java checks in this way that the first key has an order.
    if (size === 0) order(key, key);
    const added = new Entry(key, value);
    const { last, isFound } = tree.insert(added, (entry) => order(key, entry.key));
    if (last && isFound) return last.setValue(value);
    this.#shared.changes += 1;
    checkGrowth(tree, ++this.#shared.size, added);
    return none;
  }

  protected link(key: K, value: V): void {
    this.put(key, value);
  }

  #view(range: Range<K>): TreeMap<K, V> {
    const view = new TreeMap<K, V>();
    [view.#shared, view.#range] = [this.#shared, { ...this.#range, ...range }];
    return view;
  }

  #seek(isLastOfView: boolean, from?: Bound<K>): Entry<K, V> | undefined {
    const isLast = isLastOfView !== (this.#range.isDescending ?? false);
    const bounds = [from, isLast ? this.#range.high : this.#range.low];
    const isWithin = (key: K) => bounds.every((bound) => this.#keeps(bound, key, isLast));
    const entry = this.#shared.tree.nearest(
      ({ key }) => (isWithin(key) === isLast ? 1 : -1),
      isLast,
    );
    return entry && this.#isInRange(entry.key) ? entry : undefined;
  }

  #isInRange(key: K): boolean {
    return this.#keeps(this.#range.low, key, false) && this.#keeps(this.#range.high, key, true);
  }

  #keeps(bound: Bound<K> | undefined, key: K, isUpper: boolean): boolean {
    if (bound === undefined) return true;
    const side = this.#shared.order(key, bound.key);
    return side === 0 ? bound.isInclusive : side < 0 === isUpper;
  }
}

export class TreeSet<T> extends MapSet<T> {
  declare readonly map: TreeMap<T, boolean>;
}

nameClasses('java.util', { TreeMap, TreeSet });
