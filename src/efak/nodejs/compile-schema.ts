import type { PayloadDecoder, SchemaSource } from '../records/schema-registry.ts';

/** Loads the library for a schema when it is first needed. */
export async function compileSchema(source: SchemaSource): Promise<PayloadDecoder> {
  return source.type === 'AVRO'
    ? (await import('../records/avro-decoder.ts')).avroDecoder(source)
    : (await import('./protobuf-decoder.ts')).protobufDecoder(source);
}
