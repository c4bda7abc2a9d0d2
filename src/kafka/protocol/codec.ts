import { ByteReader } from './byte-reader.ts';
import { ByteWriter, joinChunks } from './byte-writer.ts';
import { DecodeError, EncodeError } from './errors.ts';
import { structCodec } from './internal/struct-codec.ts';
import type { ValueCodec } from './internal/value-codec.ts';
import type { MessageInput, MessageOf, MessageSchema } from './schema.ts';

/**
 * Encodes a message. Missing fields get their defaults. Throws EncodeError if the version has no field for a value.
 */
export function encodeMessage<const S extends MessageSchema>(
  schema: S,
  version: number,
  message: MessageInput<S>,
): Uint8Array {
  return joinChunks(encodeMessageChunks(schema, version, message));
}

/** Encodes a message like `encodeMessage`, but returns chunks. Large byte fields are not copied. */
export function encodeMessageChunks<const S extends MessageSchema>(
  schema: S,
  version: number,
  message: MessageInput<S>,
): Uint8Array[] {
  const writer = new ByteWriter();
  writeMessage(schema, version, message, writer);
  return writer.chunks();
}

/** Encodes a message and appends it to the writer. */
export function writeMessage<const S extends MessageSchema>(
  schema: S,
  version: number,
  message: MessageInput<S>,
  writer: ByteWriter,
): void {
  codecToWrite(schema, version, compiled).write(writer, message);
}

/**
 * Decodes a message that uses all of `bytes`. Byte fields are views of `bytes`, not copies. Invalid bytes always lead
 * to a DecodeError, never to another error.
 */
export function decodeMessage<const S extends MessageSchema>(
  schema: S,
  version: number,
  bytes: Uint8Array,
): MessageOf<S> {
  const reader = new ByteReader(bytes);
  const message = readMessage(schema, version, reader);
  rejectRest(reader);
  return message;
}

/** Decodes a message from the reader's position. Bytes after the message stay unread. */
export function readMessage<const S extends MessageSchema>(
  schema: S,
  version: number,
  reader: ByteReader,
): MessageOf<S> {
  return codecToRead(schema, version, compiled).read(reader) as MessageOf<S>;
}

/** Decodes a message like `decodeMessage`, but every int64 is a bigint, so that no digit is lost. */
export function decodeMessageExact(
  schema: MessageSchema,
  version: number,
  bytes: Uint8Array,
): Record<string, unknown> {
  const reader = new ByteReader(bytes);
  const message = codecToRead(schema, version, compiledExact).read(reader);
  rejectRest(reader);
  return message as Record<string, unknown>;
}

/** Encodes a message like `encodeMessage`. Its int64 fields may be bigints. */
export function encodeMessageExact(
  schema: MessageSchema,
  version: number,
  message: Readonly<Record<string, unknown>>,
): Uint8Array {
  const writer = new ByteWriter();
  codecToWrite(schema, version, compiledExact).write(writer, message);
  return joinChunks(writer.chunks());
}

/** Returns whether the schema has this version. */
export function isKnownVersion(schema: MessageSchema, version: number): boolean {
  return schema.versions[0] <= version && version <= schema.versions[1];
}

// Caches of compiled codecs. They depend only on constant schemas, so they can be shared.
const compiled = new WeakMap<MessageSchema, ValueCodec[]>();
const compiledExact = new WeakMap<MessageSchema, ValueCodec[]>();

function codecToRead(schema: MessageSchema, version: number, cache: typeof compiled): ValueCodec {
  const codec = cache.get(schema)?.[version] ?? compile(schema, version, cache);
  if (codec !== undefined) return codec;
  throw new DecodeError(`${schema.name} has no version ${version}`, { start: 0, end: 0 });
}

function codecToWrite(schema: MessageSchema, version: number, cache: typeof compiled): ValueCodec {
  const codec = cache.get(schema)?.[version] ?? compile(schema, version, cache);
  if (codec !== undefined) return codec;
  throw new EncodeError(`${schema.name} has no version ${version}`);
}

function compile(
  schema: MessageSchema,
  version: number,
  cache: typeof compiled,
): ValueCodec | undefined {
  if (!isKnownVersion(schema, version)) return undefined;
  const flexible = schema.flexibleSince !== undefined && schema.flexibleSince <= version;
  const codec = structCodec(schema, { version, flexible, exact: cache === compiledExact });
  const codecs = cache.get(schema) ?? [];
  codecs[version] = codec;
  cache.set(schema, codecs);
  return codec;
}

function rejectRest(reader: ByteReader): void {
  if (reader.remaining === 0) return;
  throw new DecodeError(`${reader.remaining} bytes follow the message`, {
    start: reader.position,
    end: reader.end,
  });
}
