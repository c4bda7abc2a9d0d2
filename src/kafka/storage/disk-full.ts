import { FileError, type RandomAccessFile } from '../../base/file-system.ts';

/**
 * The disk had no room for an operation, and the operation was undone. This is the only disk error that leaves a log
 * directory online. A plain ENOSPC does not, because it says nothing about the state of the files.
 */
export class DiskFullError extends FileError {
  constructor(path: string, message: string, options?: { cause?: unknown }) {
    super('ENOSPC', path, message, options);
  }
}

export function isNoSpace(error: unknown): error is FileError {
  return error instanceof FileError && error.code === 'ENOSPC';
}

/** Returns the error to throw after a failed operation was undone. */
export function undone(error: unknown): unknown {
  return isNoSpace(error) ? new DiskFullError(error.path, error.message, { cause: error }) : error;
}

/** Runs a write that can wait until the disk has room. Throws all errors except DiskFullError. */
export function ifRoom(write: () => void): void {
  try {
    write();
  } catch (error) {
    if (!(error instanceof DiskFullError)) throw error;
  }
}

/** Writes at the end of a file, all bytes or none. Throws DiskFullError and FileError. */
export function appendWhole(file: RandomAccessFile, end: number, bytes: Uint8Array): void {
  try {
    file.write(end, [bytes]);
  } catch (error) {
    file.truncate(end);
    throw undone(error);
  }
}
