import { ZERO_UUID } from '../../protocol/uuid.ts';
import type { OffsetAndEpoch } from '../log/raft-log.ts';
import type { LeaderRole, ReplicaProgress } from './quorum-role.ts';
import type { ElectionState, QuorumLogView, QuorumRules, QuorumState } from './quorum-types.ts';
import type { VoteMessage } from './raft-messages.ts';

export const correctRules: QuorumRules = {
  canGrantVote,
  isOutdated: (state, epoch) => epoch < state.role.epoch,
  countedVoters: (state) => state.voters,
  replicatedOffset,
  canCommit: (role, offset) => role.epochStartOffset < offset,
  truncationOffset,
};

/** See Raft §5.4.1. */
function canGrantVote({ role, log, persisted }: QuorumState, request: VoteMessage): boolean {
  if (role.kind === 'voted') return isVotedCandidate(role, request);
  if (role.kind !== 'unattached') return false;
  // Before a timeout made it unattached, the replica may have voted or known a leader in this epoch.
  if (persisted?.epoch === role.epoch) {
    if (persisted.leaderId !== undefined) return false;
    if (persisted.votedId !== undefined) return isVotedCandidate(persisted, request);
  }
  if (request.lastEpoch !== log.lastEpoch) return log.lastEpoch < request.lastEpoch;
  return log.logEndOffset <= request.logEndOffset;
}

function isVotedCandidate(
  { votedId, votedDirectoryId = ZERO_UUID }: Pick<ElectionState, 'votedId' | 'votedDirectoryId'>,
  { candidateId, candidateDirectoryId = ZERO_UUID }: VoteMessage,
): boolean {
  const isKnown = votedDirectoryId !== ZERO_UUID && candidateDirectoryId !== ZERO_UUID;
  const isSamePlace = !isKnown || votedDirectoryId === candidateDirectoryId;
  return votedId === candidateId && isSamePlace;
}

function replicatedOffset(state: QuorumState, role: LeaderRole): number {
  const counted = state.rules.countedVoters(state);
  const endOffsets = counted.map((id) => endOffsetOf(role.voters.get(id))).sort((a, b) => b - a);
  return endOffsets[Math.floor(counted.length / 2)] ?? -1;
}

function endOffsetOf(progress: ReplicaProgress | undefined): number {
  return progress?.endOffset ?? -1;
}

/** Returns the offset up to which both logs agree (KIP-101). */
function truncationOffset(log: QuorumLogView, leaderEnd: OffsetAndEpoch): number {
  const own = log.endOffsetForEpoch(leaderEnd.epoch);
  return own.epoch === leaderEnd.epoch ? Math.min(own.offset, leaderEnd.offset) : own.offset;
}
