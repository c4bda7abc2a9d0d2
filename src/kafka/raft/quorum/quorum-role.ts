import type { OffsetAndEpoch } from '../log/raft-log.ts';

/**
 * One replica's role in the quorum. Voters are listed in `voters`. An observer follows and never votes.
 *
 * Possible transitions (KIP-595, `QuorumState`):
 * - Unattached → Voted (granted a vote), Candidate (election timeout), Follower (found the leader)
 * - Voted → Candidate (election timeout), Follower
 * - Candidate → Candidate (after a backoff, in a later epoch), Leader (a majority voted), Follower
 * - Leader → Resigned (shutdown, or a majority no longer fetches)
 * - Follower → Candidate (fetch timeout); any → Unattached or Follower on a newer epoch
 * - Resigned → Candidate (election timeout)
 *
 * With pre-votes (KIP-996), a replica becomes Prospective before Candidate. If a majority would vote for it, it
 * becomes Candidate. If not, it returns to its previous role: Follower, Unattached or Voted.
 */
export type QuorumRole =
  | UnattachedRole
  | VotedRole
  | ProspectiveRole
  | CandidateRole
  | LeaderRole
  | FollowerRole
  | ResignedRole;

interface UnattachedRole {
  readonly kind: 'unattached';
  readonly epoch: number;
  readonly electionDeadlineMs: number;
}

interface VotedRole {
  readonly kind: 'voted';
  readonly epoch: number;
  readonly votedId: number;
  readonly votedDirectoryId?: string;
  readonly electionDeadlineMs: number;
}

/** Asks the voters whether they would elect this replica. This promises nothing and does not start a new epoch. */
export interface ProspectiveRole {
  readonly kind: 'prospective';
  readonly epoch: number;
  /** The leader of the epoch, which has not responded within the fetch timeout. */
  readonly leaderId: number | undefined;
  readonly votedId: number | undefined;
  readonly votedDirectoryId?: string;
  readonly retries: number;
  readonly votes: Map<number, 'granted' | 'rejected'>;
  readonly unreachable: Set<number>;
  readonly electionDeadlineMs: number;
}

export interface CandidateRole {
  readonly kind: 'candidate';
  readonly epoch: number;
  readonly retries: number;
  readonly votes: Map<number, 'granted' | 'rejected'>;
  /** Voters that could not be reached with a vote request. */
  readonly unreachable: Set<number>;
  readonly electionDeadlineMs: number;
  /** Set when the election is lost. The next election starts at this time. */
  readonly backoffDeadlineMs: number | undefined;
}

export interface LeaderRole {
  readonly kind: 'leader';
  readonly epoch: number;
  /** Offset of the LeaderChange record. The high watermark must be beyond it. */
  readonly epochStartOffset: number;
  /** All voters by id, including this node. */
  readonly voters: Map<number, ReplicaProgress>;
  readonly observers: Map<number, ReplicaProgress>;
  /** If no majority has fetched by this time, the leader is isolated and resigns (KIP-595, check quorum). */
  checkQuorumDeadlineMs: number;
  readonly fetchedSinceCheck: Set<number>;
  /** The voter change that is not committed yet. Only one is allowed at a time (KIP-853). */
  voterChange: PendingVoterChange | undefined;
}

export interface PendingVoterChange {
  /** Request to respond to when the change is committed; undefined after it has timed out. */
  readonly requestId: number | undefined;
  readonly deadlineMs: number;
}

export interface ReplicaProgress {
  /** Directory id from the replica's fetches (KIP-853). */
  readonly directoryId?: string;
  /** The replica's log agrees with the leader's up to this offset. */
  readonly endOffset: number | undefined;
  readonly lastFetchAtMs: number | undefined;
  readonly lastCaughtUpAtMs: number | undefined;
  readonly lastFetchLeaderEndOffset: number;
  /** Whether the voter knows this leader. Until then, the leader repeats BeginQuorumEpoch. */
  readonly hasAcknowledged: boolean;
}

export interface FollowerRole {
  readonly kind: 'follower';
  readonly epoch: number;
  readonly leaderId: number;
  /** This follower's fetch timeout, chosen at random for each epoch. */
  readonly fetchTimeoutMs: number;
  readonly fetchDeadlineMs: number;
  /** The leader's high watermark in its last response. Ours follows it up to our log end. */
  readonly leaderHighWatermark: number | undefined;
  /**
   * Whether a log change is not flushed yet. The follower does not fetch then, because a fetch acknowledges the
   * records.
   */
  readonly isAwaitingLog: boolean;
  /** Set while the follower fetches the leader's snapshot in parts, because its log is too far behind (KIP-630). */
  readonly snapshot: SnapshotFetch | undefined;
  /** Whether the leader has responded in this epoch. If so, this replica refuses pre-votes (KIP-996). */
  readonly hasFetched: boolean;
  /** When this voter next checks its entry in the log (KIP-853). */
  readonly voterUpdateAtMs: number;
}

/** Progress of a snapshot fetch. */
export interface SnapshotFetch {
  readonly id: OffsetAndEpoch;
  /** Total size; undefined until the first part arrives. */
  readonly sizeBytes: number | undefined;
  /** Number of bytes fetched so far. */
  readonly position: number;
}

export interface ResignedRole {
  readonly kind: 'resigned';
  readonly epoch: number;
  readonly electionDeadlineMs: number;
  readonly unacknowledged: Set<number>;
  readonly preferredSuccessors: readonly number[];
}
