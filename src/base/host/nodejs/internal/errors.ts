import { constants } from 'node:os';
import { FileError, type FileErrorCode } from '../../../file-system.ts';
import { NetworkError, type NetworkErrorCode } from '../../../network.ts';

const networkCodes: ReadonlySet<string> = new Set<NetworkErrorCode>([
  'EADDRINUSE',
  'EADDRNOTAVAIL',
  'ECONNREFUSED',
  'ECONNRESET',
  'EHOSTUNREACH',
  'ENOTFOUND',
  'EPIPE',
  'ETIMEDOUT',
  'EACCES',
]);

const fileCodes: ReadonlySet<string> = new Set<FileErrorCode>([
  'EACCES',
  'EBUSY',
  'EEXIST',
  'EIO',
  'EISDIR',
  'ENOENT',
  'ENOSPC',
  'ENOTDIR',
  'ENOTEMPTY',
]);

export function toNetworkError(error: Error): NetworkError {
  const code = codeOf(error);
  // With TLS 1.3, a server refuses the client's certificate after the client has completed the handshake.
  if (/^ERR_SSL_.*ALERT_.*(CERTIFICATE|UNKNOWN_CA|HANDSHAKE)/.test(code)) {
    const message = `the server requires a client certificate that it trusts (${tlsReasonOf(error)})`;
    return new NetworkError('HANDSHAKE', message, { cause: error });
  }
  // A machine without a name server gets this code for every unknown name.
  if (code === 'EAI_AGAIN') return new NetworkError('ENOTFOUND', error.message, { cause: error });
  const known = isNetworkCode(code) ? code : 'UNKNOWN';
  return new NetworkError(known, error.message, { cause: error });
}

/** Returns OpenSSL's reason without its source position, and without Node's advice about its own flags. */
export function tlsReasonOf(error: Error): string {
  const reason = 'library' in error && 'reason' in error ? String(error.reason) : error.message;
  return reason.replace(/; if the root CA .*/s, '').trim();
}

/** Converts an error of Node into one of the port. An unknown one becomes EIO, with the original as its cause. */
export function toFileError(error: unknown, path: string): FileError {
  const code = isOverQuota(error) ? 'ENOSPC' : codeOf(error);
  const message = error instanceof Error ? error.message : String(error);
  return new FileError(isFileCode(code) ? code : 'EIO', path, message, { cause: error });
}

/** Node has no name for EDQUOT, so only the number tells it. */
function isOverQuota(error: unknown): boolean {
  return error instanceof Error && 'errno' in error && error.errno === -constants.errno.EDQUOT;
}

export function codeOf(error: unknown): string {
  if (typeof error !== 'object' || error === null || !('code' in error)) return '';
  return String(error.code);
}

function isNetworkCode(code: string): code is NetworkErrorCode {
  return networkCodes.has(code);
}

function isFileCode(code: string): code is FileErrorCode {
  return fileCodes.has(code);
}
