import type { Rejection } from './server-messages.ts';

/** The class does not do what a request asks for. */
export class RejectedError extends Error {
  override readonly name = 'RejectedError';
  readonly reason: Rejection;

  constructor(reason: Rejection, options?: ErrorOptions) {
    super(reason, options);
    this.reason = reason;
  }
}

/** Returns the reason of a RejectedError. Throws other errors again. */
export function rejectionOf(error: unknown): Rejection {
  if (error instanceof RejectedError) return error.reason;
  throw error;
}
