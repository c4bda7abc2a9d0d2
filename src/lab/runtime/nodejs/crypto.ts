import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 as derive } from '@noble/hashes/pbkdf2.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import type { CHash } from '@noble/hashes/utils.js';
import { Buffer } from 'buffer/';
import { nodeRuntime } from './runtime.ts';

type Done = (error: unknown, result?: Buffer) => void;
type Data = string | Uint8Array;

/** `crypto.subtle` is asynchronous, and missing on plain http. */
const digests: Readonly<Record<string, CHash>> = { md5, sha1, sha256, sha384, sha512 };

function digestOf(name: string): CHash {
  const digest = digests[name.toLowerCase().replace('-', '')];
  if (digest !== undefined) return digest;
  const error = new Error('Digest method not supported');
  throw Object.assign(error, { code: 'ERR_CRYPTO_INVALID_DIGEST' });
}

function bytesOf(data: Data, encoding?: string): Uint8Array {
  return typeof data === 'string' ? Buffer.from(data, encoding as 'utf8') : data;
}

interface Hasher {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
}

class Hash {
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  update(data: Data, encoding?: string): this {
    this.#hasher.update(bytesOf(data, encoding));
    return this;
  }

  digest(encoding?: string): Buffer | string {
    const result = Buffer.from(this.#hasher.digest());
    return encoding === undefined || encoding === 'buffer'
      ? result
      : result.toString(encoding as 'hex');
  }
}

export function createHash(name: string): Hash {
  return new Hash(digestOf(name).create());
}

export function createHmac(name: string, key: Data): Hash {
  return new Hash(hmac.create(digestOf(name), bytesOf(key)));
}

interface Derivation {
  readonly password: Data;
  readonly salt: Data;
  readonly iterations: number;
  readonly length: number;
  readonly name: string;
}

function derivation(values: readonly unknown[]): Derivation {
  const [password, salt, iterations, length, name] = values as [Data, Data, number, number, string];
  return { password, salt, iterations, length, name };
}

export function pbkdf2Sync(...values: unknown[]): Buffer {
  const { password, salt, iterations, length, name } = derivation(values);
  const parameters = { c: iterations, dkLen: length };
  return Buffer.from(derive(digestOf(name), bytesOf(password), bytesOf(salt), parameters));
}

export function pbkdf2(...values: unknown[]): void {
  const done = values.pop() as Done;
  nodeRuntime().context.scheduler.soon(() => {
    try {
      done(null, pbkdf2Sync(...values));
    } catch (error) {
      done(error);
    }
  });
}

export function randomBytes(length: number, done?: Done): Buffer {
  const bytes = Buffer.from(nodeRuntime().context.random.bytes(length).buffer as ArrayBuffer);
  if (done) nodeRuntime().context.scheduler.soon(() => done(null, bytes));
  return bytes;
}

export function randomFillSync<T extends Uint8Array>(
  bytes: T,
  offset = 0,
  size = bytes.length - offset,
): T {
  bytes.set(randomBytes(size), offset);
  return bytes;
}

export function randomInt(low: number, high?: number): number {
  const [from, to] = high === undefined ? [0, low] : [low, high];
  return from + Math.floor((nodeRuntime().context.random.uint32() / 2 ** 32) * (to - from));
}

export function randomUUID(): string {
  const bytes = nodeRuntime().context.random.bytes(16);
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = Buffer.from(bytes.buffer as ArrayBuffer).toString('hex');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

export function timingSafeEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) throw new RangeError('Input buffers must have the same byte length');
  let difference = 0;
  for (let i = 0; i < a.length; i += 1) difference |= (a[i] ?? 0) ^ (b[i] ?? 0);
  return difference === 0;
}

export const getHashes = (): string[] => Object.keys(digests);
export const getRandomValues = <T extends Uint8Array<ArrayBuffer>>(array: T): T =>
  globalThis.crypto.getRandomValues(array);
export const webcrypto = globalThis.crypto;
