import { FileError } from '../../base/file-system.ts';
import {
  CorruptRecordError,
  UnsupportedMessageFormatError,
} from '../protocol/records/record-errors.ts';

/** Thrown when a file in a log directory has invalid content. */
export class CorruptFileError extends Error {
  override readonly name = 'CorruptFileError';
  readonly path: string;
  constructor(path: string, reason: string, options?: { cause?: unknown }) {
    super(`${path}: ${reason}`, options);
    this.path = path;
  }
}

export function isBadData(
  error: unknown,
): error is CorruptRecordError | UnsupportedMessageFormatError {
  return error instanceof CorruptRecordError || error instanceof UnsupportedMessageFormatError;
}

/** Returns the error for flushed records that a log needs and cannot read. It counts as a failure of the disk. */
export function unreadableSegment(path: string, cause: Error): FileError {
  return new FileError('EIO', path, `Found invalid messages in ${path}: ${cause.message}`, {
    cause,
  });
}
