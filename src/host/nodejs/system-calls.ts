import { closeSync, type Dirent, fsync, openSync, renameSync, type Stats } from 'node:fs';
import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { promisify } from 'node:util';

/** The calls of `node:fs` whose rules differ between systems. Tests replace them by a stand-in for Windows. */
export interface SystemCalls {
  readonly isWindows: boolean;
  open(path: string, flags: number): number;
  close(descriptor: number): void;
  rename(from: string, to: string): void;
  stat(path: string): Promise<Stats>;
  list(path: string): Promise<readonly Dirent[]>;
  makeDirectory(path: string): Promise<unknown>;
  remove(path: string): Promise<void>;
  flushDirectory(path: string): Promise<void>;
}

const flush = promisify(fsync);

export const systemCalls: SystemCalls = {
  isWindows: process.platform === 'win32',
  open: (path, flags) => openSync(path, flags, 0o644),
  close: closeSync,
  rename: renameSync,
  stat: (path) => stat(path),
  list: (path) => readdir(path, { withFileTypes: true }),
  makeDirectory: (path) => mkdir(path, { recursive: true }),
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
