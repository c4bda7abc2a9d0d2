import type { QuorumReport } from '../../../efak/cluster/cluster-report.ts';
import type { VoterFact, VoterRole } from './arrow.ts';

export interface QuorumState {
  readonly highWatermark: number;
  readonly voters: readonly Voter[];
}

export interface Voter {
  readonly nodeId: number;
  readonly machine: string | undefined;
  readonly role: VoterRole;
  readonly epoch: number;
  /** -1 if it is unknown. */
  readonly logEndOffset: number;
}

/** A follower fetches at least twice a second. */
const inTouchMs = 2_000;

export function quorumOf({ leaderId, epoch, highWatermark, voters }: QuorumReport): QuorumState {
  return {
    highWatermark,
    voters: voters.map(({ nodeId, machine, logEndOffset, lastFetchAgoMs = inTouchMs }) => {
      const asFollower = lastFetchAgoMs < inTouchMs ? 'follower' : 'silent';
      return {
        nodeId,
        machine,
        epoch,
        logEndOffset,
        role: nodeId === leaderId ? 'leader' : asFollower,
      };
    }),
  };
}

export function withoutLeader(quorum: QuorumState): QuorumState {
  const voters = quorum.voters.map(
    (each): Voter => (each.role === 'leader' ? { ...each, role: 'silent' } : each),
  );
  return { ...quorum, voters };
}

export function withVoterFact(
  quorum: QuorumState,
  { machine, epoch, role, logEndOffset = -1 }: VoterFact,
): QuorumState {
  const voters = quorum.voters.map((voter) => {
    if (voter.machine !== machine) return voter;
    if (epoch === undefined) return { ...voter, role };
    // A leader never steps back within its epoch. Such a frame is late, or from a broker on its machine.
    const staysLeader =
      voter.role === 'leader' && epoch === voter.epoch && role !== 'leader' && role !== 'resigned';
    if (epoch < voter.epoch || staysLeader) return voter;
    return { ...voter, epoch, role, logEndOffset: Math.max(logEndOffset, voter.logEndOffset) };
  });
  // An offset is committed when a majority has it in the leader's epoch.
  const ends = voters
    .map((each) =>
      each.epoch === epoch && ['leader', 'follower'].includes(each.role) ? each.logEndOffset : -1,
    )
    .sort((a, b) => b - a);
  const committed = role === 'follower' ? Math.min(logEndOffset, ends[ends.length >> 1] ?? -1) : -1;
  return { highWatermark: Math.max(quorum.highWatermark, committed), voters };
}
