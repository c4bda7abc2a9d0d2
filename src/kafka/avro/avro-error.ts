/** A schema is not valid, or is too complex to work with. */
export class AvroError extends Error {
  override readonly name = 'AvroError';
}
