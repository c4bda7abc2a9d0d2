import type { BlockStore } from './block-store.ts';
import { disksFolder } from './disk-leftovers.ts';

const probeWrites = 5;
const probeBytes = 65_536;
/** A real disk writes the probe in 0.04 ms. In a private window it takes more than 1 ms. */
const slowWriteMs = 0.4;
/** More than a disk in memory gets, and more than Chromium allows for a file in a private window. */
const largeFileBytes = 3 * 2 ** 30;

/** A store in the origin private file system, with a file for each block. Needs a worker in a secure context. */
export class OpfsBlocks implements BlockStore {
  readonly #folder: FileSystemDirectoryHandle;
  /** Chromium never settles `createSyncAccessHandle()` if its handle is garbage collected in the meantime. */
  readonly #opening = new Set<FileSystemFileHandle>();
  #spare: Uint8Array | undefined;

  private constructor(folder: FileSystemDirectoryHandle) {
    this.#folder = folder;
  }

  /** Creates a folder and locks it until this worker ends. Rejects where the browser has no such file system. */
  static async open(name: string): Promise<OpfsBlocks> {
    const root = await navigator.storage.getDirectory();
    const all = await root.getDirectoryHandle(disksFolder, { create: true });
    await holdLock(`${disksFolder}/${name}`);
    return new OpfsBlocks(await all.getDirectoryHandle(name, { create: true }));
  }

  /**
   * In a private window the files are in the memory of the browser's main process, and each write is a call to it. A busy
   * computer writes slowly too, but it has room for a large file.
   */
  isMemory(): Promise<boolean> {
    return this.#withFile('probe', { create: true }, (file) => {
      const bytes = new Uint8Array(probeBytes);
      const timesMs = Array.from({ length: probeWrites }, () => {
        const startedAtMs = performance.now();
        file.write(bytes, { at: 0 });
        return performance.now() - startedAtMs;
      });
      return slowWriteMs < Math.min(...timesMs) && !canGrow(file, largeFileBytes);
    });
  }

  put(id: number, chunks: readonly Uint8Array<ArrayBuffer>[]): Promise<void> {
    return this.#withFile(`${id}`, { create: true }, (file) => {
      // Asks for the quota once instead of for each chunk.
      file.truncate(chunks.reduce((sum, { length }) => sum + length, 0));
      let at = 0;
      for (const chunk of chunks) {
        if (file.write(chunk, { at }) !== chunk.length) throw new RangeError('Short write');
        at += chunk.length;
      }
    });
  }

  get(id: number): Promise<readonly Uint8Array[]> {
    return this.#withFile(`${id}`, {}, (file) => {
      const sizeBytes = file.getSize();
      const bytes = this.#spare?.length === sizeBytes ? this.#spare : new Uint8Array(sizeBytes);
      this.#spare = undefined;
      if (file.read(bytes, { at: 0 }) !== bytes.length) throw new RangeError('Short read');
      return [bytes];
    });
  }

  release([bytes]: readonly Uint8Array[]): void {
    this.#spare = bytes;
  }

  remove(id: number): Promise<void> {
    return this.#folder.removeEntry(`${id}`);
  }

  async #withFile<T>(
    name: string,
    options: FileSystemGetFileOptions,
    use: (file: FileSystemSyncAccessHandle) => T,
  ): Promise<T> {
    const handle = await this.#folder.getFileHandle(name, options);
    this.#opening.add(handle);
    const file = await handle.createSyncAccessHandle().finally(() => this.#opening.delete(handle));
    try {
      return use(file);
    } finally {
      file.close();
    }
  }
}

/** Nothing is written, so this is quick on a disk. */
function canGrow(file: FileSystemSyncAccessHandle, sizeBytes: number): boolean {
  try {
    file.truncate(sizeBytes);
    return file.getSize() === sizeBytes;
  } catch {
    return false;
  } finally {
    file.truncate(0);
  }
}

/** Resolves when the lock is held. It is held until the worker ends. */
function holdLock(name: string): Promise<void> {
  return new Promise((resolve, reject) => {
    navigator.locks
      .request(name, () => {
        resolve();
        return new Promise<never>(() => {});
      })
      .catch(reject);
  });
}
