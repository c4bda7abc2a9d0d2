import {
  appendFileSync,
  chmodSync,
  constants,
  fdatasync,
  fstatSync,
  fsync,
  ftruncateSync,
  readSync,
  writeSync,
  writevSync,
} from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { markSentOnce, recycleBuffer, takeBuffer } from '../../buffer-lifetime.ts';
import type { Disposable } from '../../disposable.ts';
import {
  type DirectoryEntry,
  FileError,
  type FileStat,
  type FileSystem,
  type RandomAccessFile,
} from '../../file-system.ts';
import { countBuffer } from './buffer-garbage.ts';
import { DescriptorPool, type PooledFile } from './internal/descriptor-pool.ts';
import { codeOf, toFileError } from './internal/errors.ts';
import { lockFile } from './internal/file-lock.ts';
import { SharedFlushes } from './internal/shared-flushes.ts';
import { type SystemCalls, systemCalls } from './system-calls.ts';

/** How Windows refuses a file that is in use. */
const inUseCodes: ReadonlySet<string> = new Set(['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY']);
/** The pauses double up to this one, which makes about eight seconds in all. */
const inUsePauseMsMax = 4_096;

/** The machine's own files. A write is one system call into the page cache, and reads are synchronous too. */
export class NodeFileSystem implements FileSystem {
  readonly #system: SystemCalls;
  readonly #descriptors: DescriptorPool;
  readonly #flushes = new SharedFlushes((path) => this.#system.flushDirectory(path));

  /** `openMax`: the most descriptors in use at a time. More files may be open. */
  constructor(openMax?: number, system: SystemCalls = systemCalls) {
    this.#system = system;
    this.#descriptors = new DescriptorPool(system, openMax);
  }

  open(path: string, access?: 'read'): Promise<RandomAccessFile> {
    return attempt(path, () => {
      const file = this.#descriptors.open(path, access ? constants.O_RDONLY : constants.O_RDWR);
      const status = fstatSync(file.descriptor);
      // Windows opens a folder like a file.
      if (status.isDirectory()) {
        file.close();
        throw new FileError('EISDIR', path, 'it is a directory');
      }
      return Promise.resolve(new NodeFile(file, status.size));
    });
  }

  create(path: string): RandomAccessFile {
    try {
      const flags = constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC;
      return new NodeFile(this.#descriptors.open(path, flags), 0);
    } catch (error) {
      throw toFileError(error, path);
    }
  }

  append(path: string, bytes: Uint8Array): Promise<void> {
    return attempt(path, () => {
      const flags = constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND;
      const descriptor = this.#system.open(path, flags);
      try {
        return Promise.resolve(appendFileSync(descriptor, bytes));
      } finally {
        this.#system.close(descriptor);
      }
    });
  }

  stat(path: string): Promise<FileStat | undefined> {
    try {
      const status = this.#system.stat(path);
      return Promise.resolve(
        status && {
          kind: status.isDirectory() ? 'directory' : 'file',
          sizeBytes: status.size,
          modifiedAtMs: status.mtimeMs,
          mode: status.mode & 0o7777,
        },
      );
    } catch (error) {
      if (codeOf(error) === 'ENOTDIR') return Promise.resolve(undefined);
      return Promise.reject(toFileError(error, path));
    }
  }

  list(path: string): Promise<readonly DirectoryEntry[]> {
    return attempt(path, async () => {
      const entries = await this.#system.list(path);
      return entries
        .map(
          (entry): DirectoryEntry => ({
            name: entry.name,
            kind: entry.isDirectory() ? 'directory' : 'file',
          }),
        )
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    });
  }

  makeDirectory(path: string): Promise<void> {
    return attempt(path, () => Promise.resolve(this.#system.makeDirectory(path)));
  }

  rename(from: string, to: string): Promise<void> {
    // In the same turn, so that no file is opened again by its old name.
    return this.#change([from, to], () => {
      const isReplacing = this.#system.isWindows && from !== to;
      this.#system.rename(from, to);
      // These files have lost their descriptors, and their name now belongs to other content.
      if (isReplacing) for (const file of this.#descriptors.filesAt(to)) file.close();
      this.#descriptors.onRename(from, to);
    });
  }

  remove(path: string): Promise<void> {
    return this.#change([path], () => this.#system.remove(path));
  }

  restrict(path: string): Promise<void> {
    try {
      const mode = this.#system.stat(path)?.mode ?? 0;
      if ((mode & 0o077) !== 0 && !this.#system.isWindows) chmodSync(path, mode & 0o7700);
    } catch (error) {
      // Another account's file, or a disk without permissions.
      if (!['EPERM', 'ENOTSUP', 'EROFS'].includes(codeOf(error)))
        return Promise.reject(toFileError(error, path));
    }
    return Promise.resolve();
  }

  lock(path: string): Promise<Disposable | undefined> {
    return attempt(path, () => lockFile(path));
  }

  flushDirectory(path: string): Promise<void> {
    return attempt(path, async () => {
      // Windows cannot flush a folder. Kafka leaves this out there too.
      if (!this.#system.isWindows) await this.#flushes.run(path);
      else if (this.#system.stat(path) === undefined)
        throw new FileError('ENOENT', path, 'no such directory');
    });
  }

  /**
   * Renames or removes. Windows refuses while files are open. Then closes our descriptors, and waits for other
   * programs, such as a virus scanner.
   */
  async #change(
    paths: readonly [string, ...string[]],
    change: () => Promise<void> | void,
  ): Promise<void> {
    for (let pauseMs = 1; ; pauseMs *= 2) {
      try {
        return await change();
      } catch (error) {
        const isInUse = this.#system.isWindows && inUseCodes.has(codeOf(error));
        if (!isInUse || inUsePauseMsMax < pauseMs) throw toFileError(error, paths[0]);
      }
      await setTimeout(pauseMs);
      for (const path of paths) this.#descriptors.release(path);
    }
  }
}

class NodeFile implements RandomAccessFile {
  readonly path: string;
  readonly #file: PooledFile;
  #sizeBytes: number;
  #isClosed = false;
  #announcedPosition: number | undefined;

  constructor(file: PooledFile, sizeBytes: number) {
    this.path = file.path;
    this.#file = file;
    this.#sizeBytes = sizeBytes;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  read(position: number, length: number): Promise<Uint8Array> {
    const wanted = Math.max(0, Math.min(length, this.#sizeBytes - position));
    return attempt(this.path, () => Promise.resolve(this.#readFully(position, wanted)));
  }

  /** Reads nothing yet. The announced read gets a buffer that is used again once a connection has sent it. */
  readAhead(position: number): void {
    this.#announcedPosition = position;
  }

  #bufferFor(position: number, length: number): Uint8Array {
    if (position !== this.#announcedPosition) {
      countBuffer(length);
      return Buffer.allocUnsafeSlow(length);
    }
    this.#announcedPosition = undefined;
    const bytes = takeBuffer(length, countBuffer);
    markSentOnce(bytes, recycleBuffer);
    return bytes;
  }

  #readFully(position: number, length: number): Uint8Array {
    const bytes = this.#bufferFor(position, length);
    const { descriptor } = this.#file;
    let filled = 0;
    while (filled < length) {
      const count = readSync(descriptor, bytes, filled, length - filled, position + filled);
      if (count === 0) break;
      filled += count;
    }
    return new Uint8Array(bytes.buffer, 0, filled);
  }

  write(position: number, chunks: readonly Uint8Array[]): void {
    try {
      const end = position + this.#writeFully(position, chunks);
      this.#sizeBytes = Math.max(this.#sizeBytes, end);
    } catch (error) {
      throw toFileError(error, this.path);
    }
  }

  #writeFully(position: number, chunks: readonly Uint8Array[]): number {
    const only = chunks.length === 1 ? chunks[0] : undefined;
    const { descriptor } = this.#file;
    const total = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    let written =
      only === undefined
        ? writevSync(descriptor, chunks, position)
        : writeSync(descriptor, only, 0, only.length, position);
    // A short write is rare (a full disk, a signal). Write the rest in one piece.
    while (written < total) {
      this.#sizeBytes = Math.max(this.#sizeBytes, position + written);
      const rest = Buffer.concat(chunks).subarray(written);
      written += writeSync(descriptor, rest, 0, rest.length, position + written);
    }
    return total;
  }

  truncate(sizeBytes: number): void {
    try {
      ftruncateSync(this.#file.descriptor, sizeBytes);
      this.#sizeBytes = sizeBytes;
    } catch (error) {
      throw toFileError(error, this.path);
    }
  }

  flush(): Promise<void> {
    return new Promise((resolve, reject) => {
      const sync = process.platform === 'linux' ? fdatasync : fsync;
      try {
        sync(this.#file.pin(), (error) => {
          this.#file.unpin();
          if (error === null) resolve();
          else reject(toFileError(error, this.path));
        });
      } catch (error) {
        this.#file.unpin();
        reject(toFileError(error, this.path));
      }
    });
  }

  close(): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    this.#isClosed = true;
    return attempt(this.path, () => {
      this.#file.close();
      return Promise.resolve();
    });
  }
}

async function attempt<T>(path: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof FileError) throw error;
    throw toFileError(error, path);
  }
}
