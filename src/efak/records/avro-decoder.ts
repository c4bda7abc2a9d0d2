/// <reference path="../../base/avsc-types.d.ts" />
import avsc from 'avsc/lib/types.js';
import { LosslessNumber, stringify } from 'lossless-json';
import type { PayloadDecoder, SchemaSource } from './schema-registry.ts';
import { shortestFloat } from './shortest-float.ts';

const { Type, builtins: types } = avsc;

/** Node's Buffer, which avsc needs. A browser tab has the package `buffer` in its place. */
interface Buffer extends Uint8Array {
  toString(encoding?: 'hex' | 'base64'): string;
}

/** The part of avsc's reader that `readBlocks` needs. */
interface Tap {
  readonly buf: Buffer;
  readonly pos: number;
  readFloat(): number;
  readLong(): number;
  readString(): string;
}

interface Readable {
  _read(tap: Tap): unknown;
}

/** avsc's own long refuses values beyond 2^53. */
const long = types.LongType.__with({
  fromBuffer: (bytes: Buffer) => new DataView(bytes.buffer, bytes.byteOffset).getBigInt64(0, true),
  toBuffer: () => new Uint8Array(8),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === 'bigint',
  compare: (a: bigint, b: bigint) => Number(a - b),
});

/** avsc trusts the count of a block. A broken record could make it fill the memory. */
function readBlocks(tap: Tap, readItem: () => void): void {
  for (let count = tap.readLong(); count !== 0; count = tap.readLong()) {
    // The block's size in bytes follows a negative count.
    if (count < 0) tap.readLong();
    if (!(Math.abs(count) <= tap.buf.length - tap.pos))
      throw new RangeError('a collection is longer than the record');
    for (let left = Math.abs(count); 0 < left; left -= 1) readItem();
  }
}

class ShortFloat extends types.FloatType {
  _read(tap: Tap): number {
    // avsc reports a truncated record after it has read the value.
    return shortestFloat(tap.readFloat() ?? 0);
  }
}

class CheckedArray extends types.ArrayType {
  _read(tap: Tap): unknown[] {
    const items: unknown[] = [];
    readBlocks(tap, () => items.push((this.itemsType as Readable)._read(tap)));
    return items;
  }
}

class CheckedMap extends types.MapType {
  _read(tap: Tap): object {
    const entries: [string, unknown][] = [];
    readBlocks(tap, () =>
      entries.push([tap.readString(), (this.valuesType as Readable)._read(tap)]),
    );
    return Object.fromEntries(entries);
  }
}

/** A decimal is a big-endian integer with a fixed number of digits after the point. */
class Decimal extends types.LogicalType {
  readonly #scale: number;

  constructor(schema: unknown, options: object) {
    super(schema, options);
    this.#scale = Math.min(100, (schema as { readonly scale?: number }).scale ?? 0);
  }

  _fromValue(bytes: Buffer): LosslessNumber {
    const whole = BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString('hex')}`));
    const digits = String(whole < 0n ? -whole : whole).padStart(this.#scale + 1, '0');
    const point = digits.length - this.#scale;
    return new LosslessNumber(
      `${whole < 0n ? '-' : ''}${digits.slice(0, point)}.${digits.slice(point)}`.replace(/\.$/, ''),
    );
  }
}

/** Returns a decoder for JSON in which unions are plain values, numbers keep all digits, and bytes are Base64. */
export function avroDecoder(
  { text, references }: SchemaSource,
  asBuffer: (bytes: Uint8Array) => Buffer,
): PayloadDecoder {
  const options = { registry: {}, logicalTypes: { decimal: Decimal }, wrapUnions: true, typeHook };
  // Defaults are only for readers with another schema. Java accepts some that avsc would refuse.
  const parse = (schema: string) =>
    Type.forSchema(
      JSON.parse(schema, (key, value) => (key === 'default' ? undefined : value)),
      options,
    );
  for (const reference of references.values()) parse(reference);
  const type = parse(text) as { fromBuffer(bytes: Buffer): unknown };
  const schema = JSON.parse(text) as string | { readonly type?: unknown };
  const isBytes = (typeof schema === 'string' ? schema : schema.type) === 'bytes';
  const read = (bytes: Buffer) => {
    try {
      return type.fromBuffer(bytes);
    } catch (error) {
      if (!isBytes) throw error;
      // Confluent's Java serializer writes top-level bytes without the length that Avro specifies.
      return type instanceof Decimal ? type._fromValue(bytes) : bytes;
    }
  };
  return (payload) => stringify(plain(read(asBuffer(payload)))) ?? 'null';
}

function typeHook(schema: unknown, options: object): object | undefined {
  const name = typeof schema === 'string' ? schema : (schema as { readonly type?: unknown }).type;
  if (name === 'long') return long;
  if (name === 'float') return new ShortFloat();
  if (name === 'array') return new CheckedArray(schema, options);
  return name === 'map' ? new CheckedMap(schema, options) : undefined;
}

function plain(value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (typeof value !== 'object' || value === null || value instanceof LosslessNumber) return value;
  if (value instanceof Uint8Array) return (value as Buffer).toString('base64');
  if (Array.isArray(value)) return value.map(plain);
  // A branch of a union inherits this method. A record could only have a field of that name.
  const isBranch = !Object.hasOwn(value, 'unwrap') && 'unwrap' in value;
  if (isBranch) return plain(Object.values(value)[0]);
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
}
