import type { Disposable } from '../../base/disposable.ts';
import type { Scheduler } from '../../base/scheduler.ts';

interface Visit extends Disposable {
  turnAway(): void;
}

/** How long a connection may take to enter a class. */
const entryTimeoutMs = 30_000;

/**
 * Connections that have not entered a class yet. Each address may have only some of them. A new one replaces the oldest:
 * a learner's browser needs a connection for less than a second to enter, so a program that keeps connections open
 * cannot keep out the learners behind the same address.
 */
export class Lobby {
  readonly #scheduler: Scheduler;
  readonly #perAddressMax: number;
  readonly #waiting = new Map<string, Set<Visit>>();

  /** `perAddressMax` must be at least the size of a class, because a whole class may share one address. */
  constructor(scheduler: Scheduler, perAddressMax: number) {
    this.#scheduler = scheduler;
    this.#perAddressMax = perAddressMax;
  }

  /**
   * Adds a connection. `turnAway` must close it. Dispose the result when the connection has entered or has closed.
   */
  add(address: string, turnAway: () => void): Disposable {
    const waiting = this.#waiting.get(address) ?? new Set();
    const timer = this.#scheduler.after(entryTimeoutMs, () => visit.turnAway());
    const visit: Visit = {
      dispose: () => {
        timer.dispose();
        waiting.delete(visit);
        if (waiting.size === 0 && this.#waiting.get(address) === waiting) {
          this.#waiting.delete(address);
        }
      },
      turnAway: () => {
        visit.dispose();
        turnAway();
      },
    };
    const [oldest] = waiting;
    if (this.#perAddressMax <= waiting.size) oldest?.turnAway();
    waiting.add(visit);
    this.#waiting.set(address, waiting);
    return visit;
  }
}
