import { workerName } from '../story.ts';
import type { Report } from './theorem.ts';

/**
 * Theorem: an epoch has at most one leader, even over time ("Election Safety" in Raft).
 *
 * All other theorems depend on this. Two leaders in one epoch could write different records with
 * the same offset and epoch. Followers could not tell them apart.
 */
export class SingleLeaderPerEpoch {
  readonly #report: Report;
  readonly #leaders = new Map<string, number>();

  constructor(report: Report) {
    this.#report = report;
  }

  /** `scope` is the metadata quorum or a partition. */
  leads(scope: string, epoch: number, nodeId: number): void {
    const key = `${scope}@${epoch}`;
    const known = this.#leaders.get(key) ?? nodeId;
    this.#leaders.set(key, known);
    if (known === nodeId) return;
    this.#report({
      theorem: 'SingleLeaderPerEpoch',
      expected: `${workerName(known)} leads epoch ${epoch} of ${scope}, and nobody else ever does`,
      found: `${workerName(nodeId)} leads epoch ${epoch} too`,
    });
  }
}
