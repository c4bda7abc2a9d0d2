import type { LeaderRole } from './quorum-role.ts';
import { checkQuorumTimeoutMs, isVoter, majorityOf } from './quorum-transitions.ts';
import type { QuorumEffect, QuorumState } from './quorum-types.ts';

/** Notes that a voter has fetched. Once a majority has fetched, extends the check-quorum deadline (KIP-595). */
export function noteQuorumContact(
  state: QuorumState,
  role: LeaderRole,
  replicaId: number,
  nowMs: number,
): void {
  role.fetchedSinceCheck.add(replicaId);
  // The leader counts itself, unless it is no longer a voter.
  const own = isVoter(state) ? 1 : 0;
  if (role.fetchedSinceCheck.size + own < majorityOf(state)) return;
  role.fetchedSinceCheck.clear();
  role.checkQuorumDeadlineMs = nowMs + checkQuorumTimeoutMs(state);
}

/** Delays the next request to this replica by the retry backoff. */
export function retryLater(state: QuorumState, to: number, nowMs: number): QuorumEffect[] {
  state.retryAtMs.set(to, nowMs + state.config.retryBackoffMs);
  return [];
}
