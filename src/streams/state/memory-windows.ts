import { type BinaryKey, numberFrom, timeAt, timeToBinary } from './binary-key.ts';
import type { WindowedBytes, WindowedEntry } from './bytes-memory.ts';
import { ValueSlab } from './value-slab.ts';

/**
 * The entries of one base, sorted, with three numbers each. Millions of keys as strings would take
 * several times the memory, and slow down every garbage collection.
 */
type Group = number[];

/** The places of an entry's numbers. `rest` is what follows the time in the key. `slot` has the value. */
const Field = { time: 0, rest: 1, slot: 2 } as const;
const fieldCount = 3;
const timeLength = 8;

/** Where an entry is or belongs. */
interface Place {
  readonly base: BinaryKey;
  readonly suffix: BinaryKey;
  readonly timeMs: number;
  readonly rest: number;
  readonly group: Group;
  readonly at: number;
}

const nowhere: Place = { base: '', suffix: '', timeMs: Number.NaN, rest: 0, group: [], at: 0 };

/** Windows or sessions in memory. They are grouped by key and sorted by time. */
export class MemoryWindows implements WindowedBytes {
  readonly #suffixLength: number;
  readonly #byBase = new Map<BinaryKey, Group>();
  #values = new ValueSlab();
  /** An aggregation first reads an entry and then replaces it. */
  #last = nowhere;

  /** The number of entries. */
  size = 0;

  constructor(suffixLength: number) {
    this.#suffixLength = suffixLength;
  }

  get valueBytes(): number {
    return this.#values.sizeBytes;
  }

  get(key: BinaryKey, suffix = ''): Uint8Array | null {
    const place = this.#seek(key, suffix);
    return isTaken(place) ? this.#valueAt(place.group, place.at) : null;
  }

  put(key: BinaryKey, value: Uint8Array | null, suffix = ''): void {
    const place = this.#seek(key, suffix);
    const { base, group, at } = place;
    if (!isTaken(place)) {
      if (value === null) return;
      if (group.length === 0) this.#byBase.set(base, group);
      const slot = this.#values.add(value);
      if (at === group.length) group.push(place.timeMs, place.rest, slot);
      else group.splice(at, 0, place.timeMs, place.rest, slot);
      this.size += 1;
    } else if (value === null) this.#delete(base, group, { from: at, to: at + fieldCount });
    else group[at + Field.slot] = this.#values.replace(slotAt(group, at), value);
  }

  between(base: BinaryKey, fromMs: number, toMs: number): readonly WindowedEntry[] {
    const group = this.#byBase.get(base);
    const entries: WindowedEntry[] = [];
    if (group === undefined) return entries;
    for (let at = placeOf(group, fromMs, 0); at < group.length; at += fieldCount) {
      const timeMs = group[at + Field.time] as number;
      if (toMs < timeMs) break;
      const suffix = this.#suffixOf(timeMs, group[at + Field.rest] as number);
      entries.push({ base, suffix, value: this.#valueAt(group, at) });
    }
    return entries;
  }

  allBetween(fromMs: number, toMs: number): readonly WindowedEntry[] {
    return [...this.#byBase.keys()]
      .flatMap((base) => this.between(base, fromMs, toMs))
      .sort((a, b) => compare(a.suffix, b.suffix) || compare(a.base, b.base));
  }

  expire(beforeMs: number): void {
    for (const [base, group] of this.#byBase) {
      this.#delete(base, group, { from: 0, to: placeOf(group, beforeMs, 0) });
    }
  }

  clear(): void {
    this.#last = nowhere;
    this.#byBase.clear();
    this.size = 0;
    this.#values = new ValueSlab();
  }

  #suffixOf(timeMs: number, rest: number): BinaryKey {
    return timeToBinary(timeMs) + timeToBinary(rest).slice(2 * timeLength - this.#suffixLength);
  }

  #valueAt(group: Group, at: number): Uint8Array {
    return this.#values.get(slotAt(group, at));
  }

  #delete(
    base: BinaryKey,
    group: Group,
    { from, to }: { readonly from: number; readonly to: number },
  ): void {
    this.#last = nowhere;
    this.size -= (to - from) / fieldCount;
    for (let at = from; at < to; at += fieldCount) this.#values.remove(slotAt(group, at));
    group.splice(from, to - from);
    if (group.length === 0) this.#byBase.delete(base);
  }

  #seek(key: BinaryKey, suffix: BinaryKey): Place {
    if (suffix !== '') return this.#seekWindow(key, suffix);
    return this.#seekWindow(key.slice(0, -this.#suffixLength), key.slice(-this.#suffixLength));
  }

  #seekWindow(base: BinaryKey, suffix: BinaryKey): Place {
    if (base === this.#last.base && suffix === this.#last.suffix) return this.#last;
    const rest = numberFrom(suffix, timeLength);
    const timeMs = timeAt(suffix, 0);
    const group = this.#byBase.get(base) ?? [];
    this.#last = { base, suffix, timeMs, rest, group, at: placeOf(group, timeMs, rest) };
    return this.#last;
  }
}

function isTaken({ group, at, timeMs, rest }: Place): boolean {
  return at < group.length && group[at + Field.time] === timeMs && group[at + Field.rest] === rest;
}

function slotAt(group: Group, at: number): number {
  return (group[at + Field.slot] as number) | 0;
}

/**
 * Returns where the first entry starts that is not smaller. Searches from the end in growing steps,
 * because most updates are for the newest windows.
 */
function placeOf(group: Group, timeMs: number, rest: number): number {
  const isBefore = (entry: number) => {
    const time = group[entry * fieldCount + Field.time] as number;
    return time === timeMs
      ? (group[entry * fieldCount + Field.rest] as number) < rest
      : time < timeMs;
  };
  let high = group.length / fieldCount;
  let step = 1;
  for (; step <= high && !isBefore(high - step); step *= 2) high -= step;
  let low = Math.max(0, high - step + 1);
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low * fieldCount;
}

function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
