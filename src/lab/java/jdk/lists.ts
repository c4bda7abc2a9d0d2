import { IllegalArgumentException } from '../../../streams/records/exceptions.ts';
import { at } from './arrays.ts';
import { nameClasses } from './classes.ts';
import { Collection, Cursor, cursorOver, unmodifiable } from './collection.ts';
import { type Comparator, compare } from './comparators.ts';
import {
  ConcurrentModificationException,
  checkGrowth,
  IndexOutOfBoundsException,
  notNull,
  withoutMessage,
} from './exceptions.ts';
import { equals, hashOfAll, none } from './objects.ts';
import { exception } from './throwables.ts';

/** `fixed` is `Arrays.asList`. `immutable` is `List.of`, which even refuses to search for null. */
type Access = 'free' | 'fixed' | 'readOnly' | 'immutable';

/** The methods of lists and deques, on top of a few that each kind has. */
export abstract class AbstractList<T> extends Collection<T> {
  abstract get(index: number): T;
  abstract set(index: number, item: T): T;
  abstract addAt(index: number, item: T): void;
  abstract removeRange(from: number, to: number): void;
  /** Counts the structural changes. */
  abstract changes(): number;

  iterator(): Cursor<T> {
    let next = 0;
    return new Cursor({
      hasNext: () => next !== this.size(),
      next: () => this.get(next++),
      remove: () => this.removeAt(--next),
      changes: () => this.changes(),
    });
  }

  add(item: T): boolean {
    this.addAt(this.size(), item);
    return true;
  }

  removeAt(index: number): T {
    this.checkMutable();
    const old = this.get(index);
    this.removeRange(index, index + 1);
    return old;
  }

  override removeIf(isUnwanted: (item: T) => boolean): boolean {
    this.checkMutable();
    const kept = this.toArray().filter((each) => !isUnwanted(each));
    if (kept.length === this.size()) return false;
    this.removeRange(kept.length, this.size());
    this.fill(kept);
    return true;
  }

  override clear(): void {
    this.removeRange(0, this.size());
  }

  override contains(item: unknown): boolean {
    return this.indexOf(item) >= 0;
  }

  indexOf(item: unknown): number {
    for (let index = 0; index < this.size(); index++)
      if (equals(item, this.get(index))) return index;
    return -1;
  }

  lastIndexOf(item: unknown): number {
    return this.toArray().findLastIndex((each) => equals(item, each));
  }

  subList(from: number, to: number): AbstractList<T> {
    if (from < 0) throw new IndexOutOfBoundsException(`fromIndex = ${from}`);
    if (this.size() < to) throw new IndexOutOfBoundsException(`toIndex = ${to}`);
    if (to < from) throw new IllegalArgumentException(`fromIndex(${from}) > toIndex(${to})`);
    return new SubList(this, from, to - from);
  }

  sort(order: Comparator<T> | null = null): void {
    this.fill(this.toArray().sort(order ?? compare));
  }

  reverse(): void {
    if (this.size() > 1) this.fill(this.toArray().reverse());
  }

  shuffle(random: { nextInt(bound: number): number }): void {
    for (let count = this.size(); count > 1; count--) this.swap(count - 1, random.nextInt(count));
  }

  swap(a: number, b: number): void {
    this.set(a, this.set(b, this.get(a)));
  }

  replaceAll(change: (item: T) => T): void {
    this.fill(Array.from(this, (each) => change(each)));
  }

  peek(): T {
    return this.isEmpty() ? none : this.get(0);
  }

  peekLast(): T {
    return this.isEmpty() ? none : this.get(this.size() - 1);
  }

  poll(): T {
    return this.isEmpty() ? none : this.removeAt(0);
  }

  pollLast(): T {
    return this.isEmpty() ? none : this.removeAt(this.size() - 1);
  }

  offer(item: T): boolean {
    return this.add(item);
  }

  equals(other: unknown): boolean {
    if (!isList(this) || !isList(other)) return this === other;
    return (
      other.size() === this.size() && this.toArray().every((each, i) => equals(each, other.get(i)))
    );
  }

  hashCode(): number {
    return hashOfAll(this);
  }

  protected fill(items: readonly T[]): void {
    this.checkMutable();
    for (const [i, item] of items.entries()) this.set(i, item);
  }

  /** An insertion may be one `beyond` the last item. */
  protected checkIndex(index: number, beyond = 0): void {
    const size = this.size();
    if (index >>> 0 < size + beyond) return;
    const isTerse = beyond > 0 || this instanceof LinkedList;
    throw new IndexOutOfBoundsException(
      isTerse
        ? `Index: ${index}, Size: ${size}`
        : `Index ${index} out of bounds for length ${size}`,
    );
  }
}

export const isList = (value: unknown): value is AbstractList<unknown> =>
  value instanceof AbstractList && !(value instanceof Queue);

/** It writes through to the array that it is given. Spare room at the front makes changes there cheap too. */
export class List<T> extends AbstractList<T> {
  #items: T[];
  #start = 0;
  readonly #access: Access;
  #changes = 0;

  constructor(items: T[] = [], access: Access = 'free') {
    super();
    this.#items = notNull(items);
    this.#access = access;
  }

  size(): number {
    return this.#items.length - this.#start;
  }

  changes(): number {
    return this.#changes;
  }

  get(index: number): T {
    if (this.#access === 'fixed' || this instanceof LongList) return at(this.#items, index);
    this.checkIndex(index);
    return this.#items[this.#start + index] as T;
  }

  set(index: number, item: T): T {
    this.checkMutable();
    const old = this.get(index);
    this.#items[this.#start + index] = item;
    return old;
  }

  addAt(index: number, item: T): void {
    this.#beginChange();
    this.checkIndex(index, 1);
    const size = this.size();
    if (index === size) this.#items.push(item);
    else if (index > 0) this.#items.splice(this.#start + index, 0, item);
    else {
      if (this.#start === 0)
        [this.#items, this.#start] = [[...new Array(size), ...this.#items], size];
      this.#items[--this.#start] = item;
    }
    checkGrowth(this, size + 1, item);
  }

  removeRange(from: number, to: number): void {
    this.#beginChange();
    if (to === this.size()) this.#items.length = this.#start + from;
    else if (from > 0) this.#items.splice(this.#start + from, to - from);
    else {
      for (let count = 0; count < to; count++) this.#items[this.#start++] = none;
      if (this.#start > 2 * this.size() + 16)
        [this.#items, this.#start] = [this.#items.slice(this.#start), 0];
    }
  }

  override indexOf(item: unknown): number {
    return super.indexOf(this.#access === 'immutable' ? notNull(item) : item);
  }

  protected checkMutable(): void {
    if (this.#access !== 'free' && this.#access !== 'fixed') unmodifiable();
  }

  #beginChange(): void {
    if (this.#access !== 'free') unmodifiable();
    this.#changes += 1;
  }
}

export class LinkedList<T> extends List<T> {}

/** The classes of `List.of` and `Stream.toList`. */
class ShortList<T> extends List<T> {
  override get(index: number): T {
    if (index >>> 0 < this.size()) return super.get(index);
    throw new IndexOutOfBoundsException(`Index: ${index} Size: ${this.size()}`);
  }
}
export class LongList<T> extends List<T> {}

/** Its loops run over a copy. */
export class CopyOnWriteList<T> extends List<T> {
  override iterator(): Cursor<T> {
    return cursorOver(Array.from({ length: this.size() }, (_, index) => this.get(index)));
  }
}

/** A part of a list. */
class SubList<T> extends AbstractList<T> {
  readonly #parent: AbstractList<T>;
  readonly #start: number;
  #size: number;
  #changes: number;

  constructor(parent: AbstractList<T>, start: number, size: number) {
    super();
    [this.#parent, this.#start, this.#size] = [parent, start, size];
    this.#changes = parent.changes();
  }

  size(): number {
    if (this.#changes === this.#parent.changes()) return this.#size;
    throw withoutMessage(new ConcurrentModificationException('The list has changed since subList'));
  }

  changes(): number {
    return this.#changes;
  }

  get(index: number): T {
    this.checkIndex(index);
    return this.#parent.get(this.#start + index);
  }

  set(index: number, item: T): T {
    this.checkIndex(index);
    return this.#parent.set(this.#start + index, item);
  }

  addAt(index: number, item: T): void {
    this.checkIndex(index, 1);
    this.#parent.addAt(this.#start + index, item);
    [this.#size, this.#changes] = [this.#size + 1, this.#parent.changes()];
  }

  removeRange(from: number, to: number): void {
    this.#parent.removeRange(this.#start + from, this.#start + to);
    [this.#size, this.#changes] = [this.#size - (to - from), this.#parent.changes()];
  }

  protected checkMutable(): void {}
}

/** `Collections.unmodifiableList`. */
export class ReadOnlyList<T> extends AbstractList<T> {
  readonly size: () => number;
  readonly changes: () => number;
  readonly get: (index: number) => T;
  readonly set = unmodifiable;
  readonly addAt = unmodifiable;
  readonly removeRange = unmodifiable;
  protected readonly checkMutable = unmodifiable;

  constructor(list: AbstractList<T>) {
    super();
    this.size = list.size.bind(list);
    this.changes = list.changes.bind(list);
    this.get = list.get.bind(list);
  }
}

/** A queue that is no list, and takes no null. */
export class Queue<T> extends List<T> {
  override addAt(index: number, item: T): void {
    super.addAt(index, notNull(item));
  }
}

/** Others may change it during a loop. */
export class ConcurrentQueue<T> extends Queue<T> {
  override iterator(): Cursor<T> {
    const items = Array.from({ length: this.size() }, (_, index) => this.get(index));
    let next = 0;
    return new Cursor({
      hasNext: () => next < items.length,
      next: () => at(items, next++),
      remove: () => {
        const index = this.indexOf(items[next - 1]);
        if (index >= 0) this.removeAt(index);
      },
      changes: () => 0,
    });
  }
}

export function asList<T>(items: T[]): List<T> {
  return new List(items, 'fixed');
}

/** Returns a list for comparing or printing an array, which may be null. */
export function viewOf<T>(items: T[] | null): List<T> | null {
  return items && asList(items);
}

export function listOf<T>(items: Iterable<T>): List<T> {
  const all = Array.from(items, notNull);
  return new (all.length === 1 || all.length === 2 ? ShortList : LongList)<T>(all, 'immutable');
}

/** Collects items one by one, so that too many of them are an OutOfMemoryError. */
export function gathered<T>(items: Iterable<T>): T[] {
  const all: T[] = [];
  for (const item of items) checkGrowth(all, all.push(item), item);
  return all;
}

export function notEmpty<T extends { isEmpty(): boolean }>(
  items: T,
  failure = 'java.util.NoSuchElementException',
): T {
  if (items.isEmpty()) throw exception(failure);
  return items;
}

nameClasses('java.util', {
  ArrayList: List,
  LinkedList,
  ArrayDeque: Queue,
  ImmutableCollections$List12: ShortList,
  ImmutableCollections$ListN: LongList,
});
