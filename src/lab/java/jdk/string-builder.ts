import { outOfMemory, StringIndexOutOfBoundsException } from './exceptions.ts';
import { checkIndex, checkRange } from './strings.ts';
import { text } from './texts.ts';

const charactersMax = 2 ** 28;
/** A function takes only so many arguments. */
const chunkLength = 8192;

/** A JavaScript string would be copied for each change that is no append. */
export class StringBuilder {
  #codes = new Uint16Array(32);
  #length = 0;

  constructor(start = '') {
    this.append(start);
  }

  append(more: string): this {
    const start = this.#length;
    this.#resize(start + more.length);
    this.#write(start, more);
    return this;
  }

  insert(index: number, more: string): this {
    checkRange(index, this.#length, this.#length);
    return this.replace(index, index, more);
  }

  replace(start: number, givenEnd: number, replacement: string): this {
    const [length, end] = [this.#length, Math.min(givenEnd, this.#length)];
    checkRange(start, end, length);
    this.#resize(length - (end - start) + replacement.length);
    this.#codes.copyWithin(start + replacement.length, end, length);
    this.#write(start, replacement);
    return this;
  }

  /** With an empty text, this is `deleteCharAt`. */
  setCharAt(index: number, replacement: string): this {
    this.charAt(index);
    return this.replace(index, index + 1, replacement);
  }

  charAt(index: number): string {
    checkIndex(index, this.#length);
    return String.fromCharCode(this.#codes[index] ?? 0);
  }

  setLength(length: number): void {
    if (length < 0)
      throw new StringIndexOutOfBoundsException(`String index out of range: ${length}`);
    const start = this.#length;
    this.#resize(length);
    this.#codes.fill(0, start, length);
  }

  reverse(): this {
    return this.replace(0, this.#length, [...this.toString()].reverse().join(''));
  }

  length(): number {
    return this.#length;
  }

  substring(start: number, end: number = this.#length): string {
    checkRange(start, end, this.#length);
    let result = '';
    for (let from = start; from < end; from += chunkLength)
      result += Reflect.apply(
        String.fromCharCode,
        null,
        this.#codes.subarray(from, Math.min(end, from + chunkLength)),
      );
    return result;
  }

  toString(): string {
    return this.substring(0);
  }

  #write(start: number, more: string): void {
    for (let i = 0; i < more.length; i++) this.#codes[start + i] = more.charCodeAt(i);
  }

  #resize(length: number): void {
    if (length > this.#codes.length) {
      if (length > charactersMax)
        throw outOfMemory('a text in the lab has at most 2^28 characters');
      const larger = new Uint16Array(Math.min(2 * length, charactersMax));
      larger.set(this.#codes);
      this.#codes = larger;
    }
    this.#length = length;
  }
}

export class StringJoiner {
  readonly #parts: string[] = [];
  readonly toString: () => string;

  constructor(separator: string, prefix = '', suffix = '') {
    this.toString = () => prefix + this.#parts.join(separator) + suffix;
  }

  add(part: unknown): this {
    this.#parts.push(text(part));
    return this;
  }
}
