import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { NodeFileSystem } from '../../base/host/nodejs/node-file-system.ts';
import { LogDirLock, LogDirLockedError } from './log-dir-lock.ts';

/** The main process of a container. It sees no process of other containers. */
const containerProcess = { pid: 1, processes: { list: async () => [] } };

function makeLogDir(): string {
  const logDir = mkdtempSync(join(tmpdir(), 'lock-'));
  onTestFinished(() => rmSync(logDir, { recursive: true }));
  return logDir;
}

test('a node of the same process, or of a container with the same process id, is refused', async () => {
  const logDir = makeLogDir();
  const acquire = () => LogDirLock.acquire(new NodeFileSystem(), logDir, containerProcess);
  const first = await acquire();
  await expect(acquire()).rejects.toThrow(LogDirLockedError);
  await expect(acquire()).rejects.toThrow(LogDirLockedError);
  await first.release();
  const second = await acquire();
  await second.release();
});

test('the lock of a killed container is free', async ({ skip }) => {
  skip(process.platform !== 'linux', 'needs Linux');
  const logDir = makeLogDir();
  const listen =
    'require("net").createServer().listen(process.argv[1], () => console.log("locked"))';
  const owner = spawn(process.execPath, ['-e', listen, join(logDir, '.lock.socket')]);
  onTestFinished(() => void owner.kill('SIGKILL'));
  await once(owner.stdout, 'data');
  const acquire = () => LogDirLock.acquire(new NodeFileSystem(), logDir, containerProcess);
  await expect(acquire()).rejects.toThrow(LogDirLockedError);
  owner.kill('SIGKILL');
  await once(owner, 'exit');
  await (await acquire()).release();
});
