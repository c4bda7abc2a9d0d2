import { EfakError } from '../errors/problem.ts';

/** A query that is not valid or not supported. The message says what to write instead. */
export class SqlError extends EfakError {
  override readonly name = 'SqlError';
}
