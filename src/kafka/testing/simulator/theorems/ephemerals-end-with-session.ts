import type { Database } from '../../../zookeeper/tree/database.ts';
import { hex } from '../../../zookeeper/wire/hex.ts';
import type { Report } from './theorem.ts';

/**
 * Theorem: an ephemeral znode exists only as long as its session, and a session only as long as its client.
 *
 * Otherwise a dead broker stays in `/brokers/ids` or keeps `/controller`, and no other broker takes over its work.
 */
export class EphemeralsEndWithSession {
  readonly #report: Report;

  constructor(report: Report) {
    this.#report = report;
  }

  /** Checks a server's database after a transaction. */
  has(server: string, { tree, sessions }: Database): void {
    for (const { path, ephemeralOwner } of tree.nodes.values()) {
      if (ephemeralOwner === 0n || sessions.has(ephemeralOwner)) continue;
      this.#fail(`${path} ends with session ${hex(ephemeralOwner)}`, `${server} still has it`);
    }
  }

  /** Checks a server after all faults and their timeouts have ended. */
  hasSettled(server: string, { sessions }: Database, clientCount: number): void {
    if (sessions.size === clientCount) return;
    this.#fail(`one session for each of ${clientCount} clients`, `${server} has ${sessions.size}`);
  }

  #fail(expected: string, found: string): void {
    this.#report({ theorem: 'EphemeralsEndWithSession', expected, found });
  }
}
