import type { Disposable } from './disposable.ts';

/**
 * Port: files of one machine. Paths are absolute, `/`-separated and normalized by the caller.
 *
 * Writes are synchronous and ordered, so that an append can choose its offset and write its bytes without an await
 * in between. Reads are promises, because the bytes may be in another worker or on a disk. A read sees all earlier
 * writes of this process.
 *
 * The host keeps written bytes as an operating system's page cache does. They survive a crash of the process at once,
 * and a power cut only after `flush`.
 */
export interface FileSystem {
  /** Opens an existing file for reading and writing. With `read`, it need not be writable. Rejects with FileError (ENOENT, EISDIR, EACCES, EIO). */
  open(path: string, access?: 'read'): Promise<RandomAccessFile>;
  /** Creates a file, or empties an existing one. Throws FileError (ENOENT without the folder, ENOSPC, EACCES, EISDIR). On a host that asks another worker, the next write or flush throws it instead. */
  create(path: string): RandomAccessFile;
  /** Writes at a file's current end, which other processes may move (O_APPEND). Creates a missing file. Rejects with FileError. */
  append(path: string, bytes: Uint8Array): Promise<void>;
  stat(path: string): Promise<FileStat | undefined>;
  /** Returns the sorted entries of a folder. Rejects with ENOENT or ENOTDIR. */
  list(path: string): Promise<readonly DirectoryEntry[]>;
  /** Creates a folder and its parents. Does nothing if it exists. */
  makeDirectory(path: string): Promise<void>;
  /** Renames atomically and replaces a file at `to`. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file, or a folder with its content. Does nothing if it does not exist. */
  remove(path: string): Promise<void>;
  /** Makes renames, creations and removals in a folder durable: they survive a power cut. */
  flushDirectory(path: string): Promise<void>;
  /** Keeps other accounts out of a file or folder with secrets, if it exists and is ours. Only hosts with accounts have this method. */
  restrict?(path: string): Promise<void>;
  /**
   * Locks a file in an existing folder, which must not be opened meanwhile. The lock ends when it is disposed or when
   * this process ends. Resolves with undefined if another owner has it: in this process, another container, or a Java
   * program. Only hosts with such locks have this method.
   */
  lock?(path: string): Promise<Disposable | undefined>;
}

export interface RandomAccessFile {
  readonly path: string;
  /** In bytes, including all writes of this handle. */
  readonly sizeBytes: number;
  /** Returns up to `length` bytes from `position`, fewer only at the end of the file. The result belongs to the caller. */
  read(position: number, length: number): Promise<Uint8Array>;
  /**
   * Announces the next `read`, for a host whose reads are slow. Only for a file that no other handle changes. The result
   * of that read may be sent only once, because a connection may then reuse its buffer.
   */
  readAhead?(position: number, length: number): void;
  /**
   * Writes the chunks one after another from `position` (at most `sizeBytes`). The caller may reuse the chunks
   * afterwards. Throws FileError (ENOSPC, EIO). A failed write may have written its first bytes.
   */
  write(position: number, chunks: readonly Uint8Array[]): void;
  /** Shortens the file to `sizeBytes`, or extends it with zeros. */
  truncate(sizeBytes: number): void;
  /** Resolves when all earlier writes are durable: they survive a power cut. Rejects with their first error. */
  flush(): Promise<void>;
  close(): Promise<void>;
}

export interface FileStat {
  readonly kind: 'file' | 'directory';
  readonly sizeBytes: number;
  readonly modifiedAtMs: number;
  /** Unix permission bits, such as 0o755. */
  readonly mode: number;
  /** `user:group`. Only a lab reports it, and only for files that are not the learner's by default. */
  readonly owner?: string;
}

export interface DirectoryEntry {
  readonly name: string;
  readonly kind: 'file' | 'directory';
}

export type FileErrorCode =
  'EACCES' | 'EBUSY' | 'EEXIST' | 'EIO' | 'EISDIR' | 'ENOENT' | 'ENOSPC' | 'ENOTDIR' | 'ENOTEMPTY';

export class FileError extends Error {
  override readonly name = 'FileError';
  readonly code: FileErrorCode;
  readonly path: string;
  constructor(code: FileErrorCode, path: string, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.code = code;
    this.path = path;
  }
}

/** Reads a whole file. Rejects with FileError (ENOENT, EISDIR). */
export async function readFile(files: FileSystem, path: string): Promise<Uint8Array> {
  const file = await files.open(path, 'read');
  try {
    return await file.read(0, file.sizeBytes);
  } finally {
    await file.close();
  }
}

/** Reads a whole file as UTF-8. Rejects with FileError (ENOENT, EISDIR). */
export async function readTextFile(files: FileSystem, path: string): Promise<string> {
  return new TextDecoder().decode(await readFile(files, path));
}

/**
 * Replaces a file so that a reader sees the old or the new content, never a part of it: writes a `.tmp` file,
 * flushes and renames it. Resolves when the new content is durable (Kafka's `Utils.atomicMoveWithFallback`).
 */
export async function writeFileAtomically(
  files: FileSystem,
  path: string,
  content: Uint8Array,
): Promise<void> {
  const temporary = `${path}.tmp`;
  const file = files.create(temporary);
  try {
    try {
      file.write(0, [content]);
      await file.flush();
    } finally {
      await file.close();
    }
    await files.rename(temporary, path);
  } catch (error) {
    await files.remove(temporary);
    throw error;
  }
  await files.flushDirectory(path.slice(0, path.lastIndexOf('/')) || '/');
}
