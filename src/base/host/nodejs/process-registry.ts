import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Disposable, toDisposable } from '../../disposable.ts';
import type { ProcessInfo, Signal } from '../../program.ts';
import { codeOf } from './internal/errors.ts';
import { isServed } from './internal/socket-lock.ts';

const signals: readonly Signal[] = ['SIGTERM', 'SIGINT', 'SIGHUP'];
const entrySuffix = '.json';

/**
 * The running programs of this user, for Windows. It has no `ps`, and every signal kills a process without warning. So
 * each program writes its command into a folder, as a JVM does for `jps`, and listens on a pipe. The pipe shows that
 * the program still runs, and it carries signals. Only the same user and administrators may write to it.
 */
export class ProcessRegistry {
  readonly #folder: string;

  constructor(folder = join(tmpdir(), 'brokerlab-processes')) {
    this.#folder = folder;
  }

  /** Lists this process until it ends or the result is disposed. Rejects with the system's error. */
  async announce(info: ProcessInfo, onSignal: (signal: Signal) => void): Promise<Disposable> {
    const id = `${info.pid}-${randomUUID().slice(0, 8)}`;
    const path = join(this.#folder, `${id}${entrySuffix}`);
    mkdirSync(this.#folder, { recursive: true });
    const server = createServer((socket) => {
      socket.on('error', () => socket.destroy());
      socket.once('data', (data) => {
        socket.destroy();
        const signal = signals.find((each) => each === data.toString());
        if (signal !== undefined) onSignal(signal);
      });
    });
    await once(server.listen(this.#pipeOf(id)).unref(), 'listening');
    writeFileSync(`${path}.tmp`, JSON.stringify(info));
    renameSync(`${path}.tmp`, path);
    return toDisposable(() => {
      server.close();
      rmSync(path, { force: true });
    });
  }

  async list(): Promise<readonly ProcessInfo[]> {
    return [...(await this.#running()).values()];
  }

  /** Returns false if the process is not listed, or if a program cannot handle the signal. */
  async send(pid: number, signal: Signal): Promise<boolean> {
    const [id] = [...(await this.#running())].find(([, info]) => info.pid === pid) ?? [];
    if (id === undefined || !signals.includes(signal)) return false;
    return await new Promise((resolve) => {
      const socket = connect(this.#pipeOf(id)).on('error', () => resolve(false));
      socket.resume().write(signal, (error) => resolve(!error));
    });
  }

  /** Also removes the entries of killed programs. */
  async #running(): Promise<ReadonlyMap<string, ProcessInfo>> {
    const running = new Map<string, ProcessInfo>();
    for (const name of unlessGone(() => readdirSync(this.#folder)) ?? []) {
      if (!name.endsWith(entrySuffix)) continue;
      const id = name.slice(0, -entrySuffix.length);
      const path = join(this.#folder, name);
      if (await isServed(this.#pipeOf(id)))
        unlessGone(() => running.set(id, JSON.parse(readFileSync(path, 'utf8'))));
      else unlessGone(() => rmSync(path));
    }
    return running;
  }

  #pipeOf(id: string): string {
    return process.platform === 'win32' ? `\\\\.\\pipe\\brokerlab-${id}` : join(this.#folder, id);
  }
}

/** Windows reports EPERM for a file that another process is just removing. */
function unlessGone<T>(use: () => T): T | undefined {
  try {
    return use();
  } catch (error) {
    if (['ENOENT', 'EPERM'].includes(codeOf(error))) return undefined;
    throw error;
  }
}
