import { errorNameOf } from '../../protocol/error-codes.ts';
import { BrokerError } from '../connection/client-errors.ts';

/** The error may be in the response itself, or in the result of each topic or partition. */
export function isFromOtherThanController(part: unknown): boolean {
  if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return false;
  const { errorCode = 0 } = part as { readonly errorCode?: number };
  return (
    errorNameOf(errorCode) === 'NOT_CONTROLLER' ||
    Object.values(part).some(isFromOtherThanController)
  );
}

/** Throws BrokerError unless the code is 0. */
export function throwIfError(errorCode: number, message?: string | null): void {
  if (errorCode !== 0) throw new BrokerError(errorNameOf(errorCode), message);
}

/** Like `throwIfError`. A refusal also names the resource, such as `topic orders`. */
export function throwIfErrorAt(resource: string, errorCode: number, message?: string | null): void {
  if (errorCode === 0) return;
  const error = new BrokerError(errorNameOf(errorCode), message);
  if (!error.code.endsWith('_AUTHORIZATION_FAILED')) throw error;
  throw new BrokerError(error.code, `${error.message} (${resource})`);
}
