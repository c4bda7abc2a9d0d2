/** A query that is not valid or not supported. The message says what to write instead. */
export class SqlError extends Error {
  override readonly name = 'SqlError';
}
