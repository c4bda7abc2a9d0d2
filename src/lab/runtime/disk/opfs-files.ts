import { disksFolder } from './disk-leftovers.ts';
import type { SlotFiles } from './slotted-blocks.ts';

const probeWrites = 5;
const probeBytes = 65_536;
/** A real disk writes the probe in 0.04 ms. In a private window it takes more than 1 ms. */
const slowWriteMs = 0.4;
/** More than a disk in memory gets, and more than Chromium allows for a file in a private window. */
const largeFileBytes = 3 * 2 ** 30;
/** A file stays open this long. Opening is slow, but the disk of an ended tab cannot be removed while a file is open. */
const openMs = 1_000;

/** A folder in the origin private file system. Needs a worker in a secure context. */
export class OpfsFiles implements SlotFiles {
  readonly #folder: FileSystemDirectoryHandle;
  /** Chromium never settles `createSyncAccessHandle()` if its handle is garbage collected in the meantime. */
  readonly #opening = new Set<FileSystemFileHandle>();
  readonly #open = new Map<string, FileSystemSyncAccessHandle>();

  private constructor(folder: FileSystemDirectoryHandle) {
    this.#folder = folder;
  }

  /** Creates a folder and locks it until this worker ends. Rejects where the browser has no such file system. */
  static async open(name: string): Promise<OpfsFiles> {
    const root = await navigator.storage.getDirectory();
    const all = await root.getDirectoryHandle(disksFolder, { create: true });
    await holdLock(`${disksFolder}/${name}`);
    return new OpfsFiles(await all.getDirectoryHandle(name, { create: true }));
  }

  /**
   * In a private window the files are in the memory of the browser's main process, and each write is a call to it. A busy
   * computer writes slowly too, but it has room for a large file.
   */
  async isMemory(): Promise<boolean> {
    const file = await this.#access('probe', { create: true });
    const bytes = new Uint8Array(probeBytes);
    const timesMs = Array.from({ length: probeWrites }, () => {
      const startedAtMs = performance.now();
      file.write(bytes, { at: 0 });
      return performance.now() - startedAtMs;
    });
    return slowWriteMs < Math.min(...timesMs) && !canGrow(file, largeFileBytes);
  }

  async create(name: string, sizeBytes: number): Promise<void> {
    (await this.#access(name, { create: true })).truncate(sizeBytes);
  }

  async write(name: string, at: number, bytes: Uint8Array): Promise<void> {
    const file = await this.#access(name);
    if (file.write(bytes, { at }) !== bytes.length) throw new RangeError('Short write');
  }

  async read(name: string, at: number, target: Uint8Array): Promise<void> {
    const file = await this.#access(name);
    if (file.read(target, { at }) !== target.length) throw new RangeError('Short read');
  }

  remove(name: string): Promise<void> {
    this.#close(name);
    return this.#folder.removeEntry(name);
  }

  async #access(
    name: string,
    options: FileSystemGetFileOptions = {},
  ): Promise<FileSystemSyncAccessHandle> {
    const open = this.#open.get(name);
    if (open !== undefined) return open;
    const handle = await this.#folder.getFileHandle(name, options);
    this.#opening.add(handle);
    const file = await handle.createSyncAccessHandle().finally(() => this.#opening.delete(handle));
    this.#open.set(name, file);
    setTimeout(() => this.#close(name), openMs);
    return file;
  }

  #close(name: string): void {
    this.#open.get(name)?.close();
    this.#open.delete(name);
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
