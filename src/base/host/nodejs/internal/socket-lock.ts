import { createHash } from 'node:crypto';
import { realpathSync, rmSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { type Disposable, toDisposable } from '../../../disposable.ts';
import { codeOf } from './errors.ts';

/** Linux allows 107 bytes in the path of a socket, macOS 103. */
const pathBytesMax = 103;

const noLock: Disposable = { dispose: () => undefined };

/**
 * Takes a lock that ends with this process, also when it is killed. The lock is a Unix socket at `path` on which this
 * process listens. Node has no file locks. A socket also works between containers that share the folder, where process
 * ids mean nothing.
 *
 * Resolves with undefined if another owner has the lock. Locks nothing where sockets cannot be in a folder: on some
 * network disks, and if the path is too long. On Windows the lock is a pipe that is named after the path.
 */
export async function lockWithSocket(path: string): Promise<Disposable | undefined> {
  if (process.platform === 'win32') {
    // Wine lets a second server listen on the same pipe.
    if (await isServed(pipeOf(path))) return undefined;
    const pipe = await listen(pipeOf(path));
    return pipe === 'EADDRINUSE' ? undefined : lockOf(pipe);
  }
  if (pathBytesMax < Buffer.byteLength(path)) return noLock;
  const first = await listen(path);
  if (first !== 'EADDRINUSE') return lockOf(first);
  if (await isServed(path)) return undefined;
  // The owner was killed. Its socket stays until somebody removes it.
  rmSync(path, { force: true });
  const second = await listen(path);
  return second === 'EADDRINUSE' ? undefined : lockOf(second);
}

function pipeOf(path: string): string {
  const canonical = join(realpathSync(dirname(path)), basename(path)).toLowerCase();
  return `\\\\.\\pipe\\brokerlab-lock-${createHash('sha256').update(canonical).digest('hex')}`;
}

function lockOf(listening: Server | string): Disposable {
  return typeof listening === 'string' ? noLock : toDisposable(() => listening.close());
}

/** Returns the server, or the code of the error. */
function listen(path: string): Promise<Server | string> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', (error) => resolve(codeOf(error)));
    server.listen(path, () => resolve(server.unref()));
  });
}

/** Whether a process listens on the socket or pipe. */
export function isServed(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path, () => resolve(true));
    socket.once('error', (error) => resolve(!['ECONNREFUSED', 'ENOENT'].includes(codeOf(error))));
    socket.once('connect', () => socket.destroy());
  });
}
