import { ByteReader } from '../../../protocol/byte-reader.ts';
import { ByteWriter, joinChunks } from '../../../protocol/byte-writer.ts';
import { readMessage, writeMessage } from '../../../protocol/codec.ts';
import { encodeRequest } from '../../../protocol/frames.ts';
import type { MessageInput, MessageSchema } from '../../../protocol/schema.ts';
import {
  type DefaultPrincipalData,
  defaultPrincipalData,
} from '../../../protocol/schemas/default-principal-data.ts';

const sizeBytes = 4;

/** Encodes a request for an envelope: header and body, without the size (KIP-590). */
export function envelopeRequestData<const Q extends MessageSchema>(
  schema: Q,
  header: {
    readonly apiVersion: number;
    readonly correlationId: number;
    readonly clientId: string;
  },
  message: MessageInput<Q>,
): Uint8Array {
  return withoutSize(encodeRequest(schema, header, message));
}

/** Joins the chunks of a frame and removes the size at its start. */
export function withoutSize(chunks: readonly Uint8Array[]): Uint8Array {
  return joinChunks(chunks).subarray(sizeBytes);
}

/** Encodes the client's principal like Kafka's DefaultKafkaPrincipalBuilder: a version and the message. */
export function encodePrincipal(principal: DefaultPrincipalData): Uint8Array {
  const writer = new ByteWriter();
  writer.int16(0);
  writeMessage(defaultPrincipalData, 0, principal, writer);
  return joinChunks(writer.chunks());
}

/** Decodes the client's principal. Throws DecodeError. */
export function decodePrincipal(bytes: Uint8Array): DefaultPrincipalData {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  return readMessage(defaultPrincipalData, version, reader);
}
