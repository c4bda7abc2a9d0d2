import { constants } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import type { DetachedCommand, Processes, ProcessInfo, Signal } from '../../program.ts';
import { NodeProcesses } from './node-processes.ts';
import { ProcessRegistry } from './process-registry.ts';

const startMsMax = 30_000;
const askEveryMs = 50;

/** The processes on Windows. Only our own programs are listed. */
export class WindowsProcesses implements Processes {
  readonly #registry = new ProcessRegistry();
  readonly #system = new NodeProcesses();

  /** Makes this process visible to `jps` and the stop scripts. Rejects with the system's error. */
  async announce(): Promise<void> {
    const [, script = '', ...args] = process.argv;
    const command = [script.replaceAll('\\', '/'), ...args];
    const info = { pid: process.pid, parentPid: process.ppid, command, startedAtMs: Date.now() };
    const entry = await this.#registry.announce(info, (signal) => {
      if (!process.emit(signal, signal)) process.exit(128 + constants.signals[signal]);
    });
    process.once('exit', () => entry.dispose());
  }

  list(): Promise<readonly ProcessInfo[]> {
    return this.#registry.list();
  }

  async kill(pid: number, signal: Signal): Promise<void> {
    if (!(await this.#registry.send(pid, signal))) await this.#system.kill(pid, signal);
  }

  /** Starts a script of `bin/` with Node, because Windows ignores `#!`. Resolves when it is listed or has ended. */
  async spawnDetached(detached: DetachedCommand): Promise<ProcessInfo> {
    const command = [process.execPath, ...detached.command];
    const started = await this.#system.spawnDetached({ ...detached, command });
    for (let waitedMs = 0; waitedMs < startMsMax && isAlive(started.pid); waitedMs += askEveryMs) {
      if ((await this.list()).some(({ pid }) => pid === started.pid)) break;
      await setTimeout(askEveryMs);
    }
    return started;
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
