import type { ErrorCode } from '../../../protocol/error-codes.ts';

/** A consumer group refuses a request. The client gets the code and the message. */
export class GroupError extends Error {
  override readonly name = 'GroupError';
  readonly errorCode: ErrorCode;

  constructor(errorCode: ErrorCode, message: string) {
    super(message);
    this.errorCode = errorCode;
  }
}
