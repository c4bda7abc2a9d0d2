import { codesByLength, newBytes } from '../records/byte-formats.ts';

/**
 * A serialized key as a string with one character per byte. Such strings work as map keys and sort
 * like byte arrays in Java.
 */
export type BinaryKey = string;

export function toBinaryKey(bytes: Uint8Array): BinaryKey {
  return binaryKeyAt(bytes, 0, bytes.length);
}

export function binaryKeyAt(bytes: Uint8Array, start: number, length: number): BinaryKey {
  const codes = codesByLength[length];
  if (codes !== undefined) {
    for (let i = 0; i < length; i++) codes[i] = bytes[start + i] as number;
    return String.fromCharCode.apply(null, codes);
  }
  let key = '';
  for (let i = 0; i < length; i++) key += String.fromCharCode(bytes[start + i] as number);
  return key;
}

export function toBytes(key: BinaryKey, allocate = newBytes): Uint8Array {
  const bytes = allocate(key.length);
  for (let i = 0; i < key.length; i++) bytes[i] = key.charCodeAt(i);
  return bytes;
}

/** Encodes a time in eight bytes. Negative times become 0. */
export function timeToBinary(timeMs: number): BinaryKey {
  const time = Math.max(0, Math.min(timeMs, Number.MAX_SAFE_INTEGER));
  const high = Math.floor(time / 4_294_967_296);
  const low = time >>> 0;
  return String.fromCharCode(
    high >>> 24,
    (high >>> 16) & 0xff,
    (high >>> 8) & 0xff,
    high & 0xff,
    low >>> 24,
    (low >>> 16) & 0xff,
    (low >>> 8) & 0xff,
    low & 0xff,
  );
}

/** Reads the time at this position of a key. */
export function timeAt(key: BinaryKey, at: number): number {
  let time = 0;
  for (let i = at; i < at + 8; i++) time = time * 256 + key.charCodeAt(i);
  return time;
}

/** Reads the rest of a key as one number. */
export function numberFrom(key: BinaryKey, at: number): number {
  let number = 0;
  for (let i = at; i < key.length; i++) number = number * 256 + key.charCodeAt(i);
  return number;
}

/** Returns the first key after all keys with this prefix. Null if there is none. */
export function afterPrefix(prefix: BinaryKey): BinaryKey | null {
  const head = prefix.replace(/\xff+$/, '');
  return head === ''
    ? null
    : head.slice(0, -1) + String.fromCharCode(head.charCodeAt(head.length - 1) + 1);
}
