import {
  closeSync,
  type Dirent,
  fsync,
  mkdirSync,
  openSync,
  renameSync,
  type Stats,
  statSync,
} from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { promisify } from 'node:util';

/** The calls of `node:fs` whose rules differ between systems. Tests replace them by a stand-in for Windows. */
export interface SystemCalls {
  readonly isWindows: boolean;
  open(path: string, flags: number): number;
  close(descriptor: number): void;
  rename(from: string, to: string): void;
  /** Returns undefined if nothing has this name. */
  stat(path: string): Stats | undefined;
  list(path: string): Promise<readonly Dirent[]>;
  makeDirectory(path: string): void;
  remove(path: string): Promise<void>;
  flushDirectory(path: string): Promise<void>;
}

const flush = promisify(fsync);

export const systemCalls: SystemCalls = {
  isWindows: process.platform === 'win32',
  open: (path, flags) => openSync(path, flags, 0o644),
  close: closeSync,
  rename: renameSync,
  stat: (path) => statSync(path, { throwIfNoEntry: false }),
  list: (path) => readdir(path, { withFileTypes: true }),
  makeDirectory: (path) => mkdirSync(path, { recursive: true }),
  remove: (path) => rm(path, { recursive: true, force: true }),
  async flushDirectory(path) {
    const descriptor = openSync(path, 'r');
    try {
      await flush(descriptor);
    } finally {
      closeSync(descriptor);
    }
  },
};
