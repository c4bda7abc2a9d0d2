import type { ErrorCode } from './error-codes.ts';

/** Returned in place of a result when a request is refused. */
export interface Refusal {
  readonly kind: 'refusal';
  readonly errorCode: ErrorCode;
}

export function refusal(errorCode: ErrorCode): Refusal {
  return { kind: 'refusal', errorCode };
}
