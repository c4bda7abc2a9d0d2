import type { RecordHeader } from '../../kafka/protocol/records/record-iterator.ts';
import { copyBytes } from './byte-formats.ts';
import { IllegalArgumentException } from './exceptions.ts';

const none: readonly RecordHeader[] = Object.freeze([]);

/**
 * A record's headers in order. A key may occur several times
 * (org.apache.kafka.common.header.Headers).
 */
export class Headers implements Iterable<RecordHeader> {
  /** Replaced with each change, so that copies can share it. */
  #items: readonly RecordHeader[];

  constructor(items: Iterable<RecordHeader> = none) {
    if (items instanceof Headers) this.#items = items.#items;
    else this.#items = Array.isArray(items) && items.length === 0 ? none : [...items];
  }

  /** Adds a header at the end. Text is written as UTF-8. Throws IllegalArgumentException. */
  add(header: RecordHeader): this;
  add(key: string, value: Uint8Array | string | null): this;
  add(key: RecordHeader | string, value: Uint8Array | string | null = null): this {
    if (typeof key === 'object') return this.add(key.key, key.value);
    if (value !== null && typeof value !== 'string' && !ArrayBuffer.isView(value)) {
      throw new IllegalArgumentException(
        `Header ${key}: expected text, a Uint8Array or null; got ${typeof value}`,
      );
    }
    const bytes = typeof value === 'string' ? encoder.encode(value) : copyBytes(value);
    this.#items = [...this.#items, { key, value: bytes }];
    return this;
  }

  /** Removes all headers with this key. */
  remove(key: string): this {
    this.#items = this.#items.filter((header) => header.key !== key);
    return this;
  }

  /** The last header with this key, or null. */
  lastHeader(key: string): RecordHeader | null {
    return this.#items.findLast((header) => header.key === key) ?? null;
  }

  headers(key: string): readonly RecordHeader[] {
    return this.#items.filter((header) => header.key === key);
  }

  toArray(): readonly RecordHeader[] {
    return this.#items;
  }

  [Symbol.iterator](): Iterator<RecordHeader> {
    return this.#items[Symbol.iterator]();
  }
}

const encoder = new TextEncoder();

/** Headers that records share. The engine never changes them and gives programs only copies. */
class SharedHeaders extends Headers {}

export const noHeaders: Headers = new SharedHeaders();

export function isShared(headers: Headers): boolean {
  return headers === noHeaders || headers instanceof SharedHeaders;
}

/** Returns the headers as they are now. Later changes do not reach the result. */
export function snapshotOf(headers: Headers): Headers {
  if (isShared(headers)) return headers;
  return headers.toArray().length === 0 ? noHeaders : new SharedHeaders(headers);
}
