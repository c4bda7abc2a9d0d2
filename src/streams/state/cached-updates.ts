import { reusedBytes } from '../records/byte-formats.ts';
import { type Headers, noHeaders } from '../records/headers.ts';
import type { RecordContext } from '../records/record-context.ts';
import { ValueSlab } from './value-slab.ts';

/** An update that has not been forwarded or logged yet. */
export interface CacheEntry {
  readonly value: Uint8Array | null;
  /** The stored value before the first cached update. */
  readonly before: Uint8Array | null;
  /** The context of the record that caused the last update. */
  readonly context: RecordContext;
}

/** The places of an entry's numbers. */
const Field = {
  value: 0,
  before: 1,
  partition: 2,
  offset: 3,
  timestamp: 4,
  order: 5,
  size: 6,
} as const;
const fieldCount = 7;

/**
 * The entries of a cache, in rows that are used again. Entries live long enough to reach V8's old
 * generation. As objects, they would fill it with several times their size in garbage. The arrays that
 * `valueAt` and `take` return are valid until the next call of either.
 */
export class CachedUpdates {
  readonly #values = new ValueSlab();
  #numbers = new Float64Array(16 * fieldCount);
  readonly #topics: string[] = [];
  readonly #headers: Headers[] = [];
  readonly #freeRows: number[] = [];
  #updateCount = 0;
  readonly #valueBytes = reusedBytes();
  readonly #beforeBytes = reusedBytes();

  /** Returns the row of a new entry. `update` must follow. */
  add(before: Uint8Array | null): number {
    const row = this.#freeRows.pop() ?? this.#extend();
    const at = row * fieldCount;
    this.#numbers[at + Field.before] = this.#values.add(before);
    this.#numbers[at + Field.value] = this.#values.add(null);
    this.#numbers[at + Field.size] = 0;
    return row;
  }

  /** Sets an entry's value and its size for the cache's limit. Returns by how much the size has grown. */
  update(row: number, value: Uint8Array | null, context: RecordContext, sizeBytes: number): number {
    const numbers = this.#numbers;
    const at = row * fieldCount;
    const growth = sizeBytes - this.sizeOf(row);
    numbers[at + Field.value] = this.#values.replace(this.#read(row, Field.value) | 0, value);
    numbers[at + Field.partition] = context.partition;
    numbers[at + Field.offset] = context.offset;
    numbers[at + Field.timestamp] = context.timestamp;
    numbers[at + Field.order] = this.#updateCount++;
    numbers[at + Field.size] = sizeBytes;
    // Storing an object costs more than comparing it.
    if (this.#topics[row] !== context.topic) this.#topics[row] = context.topic;
    if (this.#headers[row] !== context.headers) this.#headers[row] = context.headers;
    return growth;
  }

  valueAt(row: number): Uint8Array | null {
    return this.#values.getOrNull(this.#read(row, Field.value) | 0, this.#valueBytes);
  }

  sizeOf(row: number): number {
    return this.#read(row, Field.size);
  }

  /** A later update has a higher number. */
  orderOf(row: number): number {
    return this.#read(row, Field.order);
  }

  /** Removes and returns an entry. */
  take(row: number): CacheEntry {
    const context = {
      topic: this.#topics[row] ?? '',
      partition: this.#read(row, Field.partition) | 0,
      offset: this.#read(row, Field.offset),
      timestamp: this.#read(row, Field.timestamp),
      headers: this.#headers[row] ?? noHeaders,
    };
    this.#headers[row] = noHeaders;
    this.#freeRows.push(row);
    const value = this.#values.take(this.#read(row, Field.value) | 0, this.#valueBytes);
    const before = this.#values.take(this.#read(row, Field.before) | 0, this.#beforeBytes);
    return { value, before, context };
  }

  #read(row: number, field: number): number {
    return this.#numbers[row * fieldCount + field] as number;
  }

  #extend(): number {
    const row = this.#topics.push('') - 1;
    this.#headers.push(noHeaders);
    if (this.#numbers.length <= row * fieldCount) {
      const larger = new Float64Array(2 * this.#numbers.length);
      larger.set(this.#numbers);
      this.#numbers = larger;
    }
    return row;
  }
}
