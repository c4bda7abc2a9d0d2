/** Returns a key or value in Confluent's wire format: a zero byte, the schema's id, and the payload. */
export function framed(schemaId: number, payload: Iterable<number>): Uint8Array {
  const bytes = Uint8Array.of(0, 0, 0, 0, 0, ...payload);
  new DataView(bytes.buffer).setInt32(1, schemaId);
  return bytes;
}
