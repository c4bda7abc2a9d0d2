import { DecodeError } from '../../protocol/errors.ts';

/** Puts the version before a message, as keys and values in `__consumer_offsets` have it. */
export function withVersion(version: number, message: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(2 + message.length);
  bytes[1] = version;
  bytes.set(message, 2);
  return bytes;
}

/** Returns the version at the start of a key or value. Throws DecodeError. */
export function versionOf(bytes: Uint8Array): number {
  const [high, low] = bytes;
  if (high === undefined || low === undefined) {
    throw new DecodeError('a version needs 2 bytes', { start: 0, end: bytes.length });
  }
  return (high << 8) | low;
}
