import type { DetachedSpawn } from '../system-calls.ts';

/** Remembers the last background programs of each machine, so that `lab start` can start them again. */
export class Daemons {
  readonly #byMachine = new Map<string, readonly Daemon[]>();

  /** Programs that still run stay in the list. Programs that ended earlier are forgotten. */
  add(machine: string, daemon: Daemon, isRunning: (pid: number) => boolean): void {
    const known = this.#byMachine.get(machine) ?? [];
    const isAnyRunning = known.some(({ pid }) => isRunning(pid));
    const command = daemon.request.command.join(' ');
    const others = known.filter(
      ({ pid, request }) => isRunning(pid) || request.command.join(' ') !== command,
    );
    this.set(machine, isAnyRunning ? [...others, daemon] : [daemon]);
  }

  set(machine: string, daemons: readonly Daemon[]): void {
    this.#byMachine.set(machine, daemons);
  }

  of(machine: string): readonly Daemon[] {
    return this.#byMachine.get(machine) ?? [];
  }
}

export interface Daemon {
  readonly pid: number;
  readonly request: DetachedSpawn;
}
