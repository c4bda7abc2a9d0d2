import { avroDecoder } from '../../../efak/records/avro-decoder.ts';
import type { PayloadDecoder, SchemaSource } from '../../../efak/records/schema-registry.ts';

/** Compiles a schema for the lab's EFAK. */
export function compileSchema(source: SchemaSource): PayloadDecoder {
  if (source.type !== 'AVRO')
    throw new TypeError(`EFAK in a browser tab cannot decode ${source.type}`);
  return avroDecoder(source);
}
