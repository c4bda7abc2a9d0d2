import { assert } from '../../../base/assert.ts';
import { randomBelow } from '../../../base/random.ts';
import { ZERO_UUID } from '../../protocol/uuid.ts';
import {
  completedEndpoints,
  hasVoter,
  isSameVoter,
  kraftVersions,
  type ReplicaKey,
  type Voter,
  withVoter,
} from '../voters/voter-set.ts';
import type {
  FollowerRole,
  LeaderRole,
  ProspectiveRole,
  QuorumRole,
  ReplicaProgress,
  ResignedRole,
} from './quorum-role.ts';
import type { ElectionState, QuorumEffect, QuorumState } from './quorum-types.ts';

/** The `become…` functions enter a role and return the effects of doing so. The epoch never decreases. */

export function becomeUnattached(state: QuorumState, epoch: number, nowMs: number): QuorumEffect[] {
  const electionDeadlineMs = Math.max(nowMs, remainingDeadlineMs(state, nowMs));
  return enter(state, { kind: 'unattached', epoch, electionDeadlineMs });
}

/**
 * Returns the current election deadline. A newer epoch does not restart the wait. Otherwise a replica whose log is too
 * short to win could block all elections by starting its own again and again.
 */
function remainingDeadlineMs(state: QuorumState, nowMs: number): number {
  const { role } = state;
  if (role.kind === 'leader') return nowMs + randomElectionTimeoutMs(state);
  return role.kind === 'follower' ? role.fetchDeadlineMs : role.electionDeadlineMs;
}

export function becomeVoted(
  state: QuorumState,
  voted: { readonly votedId: number; readonly votedDirectoryId?: string },
  nowMs: number,
): QuorumEffect[] {
  const { epoch } = state.role;
  assert(voted.votedId !== state.nodeId, 'a replica votes for itself only as a candidate');
  const electionDeadlineMs = nowMs + randomElectionTimeoutMs(state);
  return enter(state, { kind: 'voted', epoch, ...voted, electionDeadlineMs });
}

/** Starts an election in the next epoch. A single voter wins it at once. */
export function becomeCandidate(state: QuorumState, nowMs: number): QuorumEffect[] {
  assert(mayStand(state), 'an observer is never a candidate');
  const { role } = state;
  const effects = enter(state, {
    kind: 'candidate',
    epoch: role.epoch + 1,
    retries: nextRetries(role),
    votes: new Map([[state.nodeId, 'granted']]),
    unreachable: new Set(),
    electionDeadlineMs: nowMs + randomElectionTimeoutMs(state),
    backoffDeadlineMs: undefined,
  });
  const isElected = isVoter(state) && majorityOf(state) <= 1;
  return isElected ? [...effects, ...becomeLeader(state, nowMs)] : effects;
}

/** Asks for pre-votes in the current epoch (KIP-996). */
export function becomeProspective(state: QuorumState, nowMs: number): QuorumEffect[] {
  assert(mayStand(state), 'an observer is never elected');
  const { role } = state;
  const votedDirectoryId = votedDirectoryIdOf(state);
  return enter(state, {
    kind: 'prospective',
    epoch: role.epoch,
    leaderId: role.kind === 'follower' ? role.leaderId : undefined,
    votedId: votedIdOf(state),
    ...(votedDirectoryId !== undefined && { votedDirectoryId }),
    retries: nextRetries(role),
    votes: new Map([[state.nodeId, 'granted']]),
    unreachable: new Set(),
    electionDeadlineMs: nowMs + randomElectionTimeoutMs(state),
  });
}

/** Ends a pre-vote without a majority and returns to the previous role. */
export function giveUpProspect(
  state: QuorumState,
  role: ProspectiveRole,
  nowMs: number,
): QuorumEffect[] {
  const { epoch, leaderId, votedId, votedDirectoryId } = role;
  if (leaderId !== undefined) return becomeFollower(state, { leaderId, epoch }, nowMs);
  const electionDeadlineMs = nowMs + randomElectionTimeoutMs(state);
  if (votedId === undefined || votedId === state.nodeId) {
    return enter(state, { kind: 'unattached', epoch, electionDeadlineMs });
  }
  const directory = votedDirectoryId === undefined ? {} : { votedDirectoryId };
  return enter(state, { kind: 'voted', epoch, votedId, ...directory, electionDeadlineMs });
}

/** Returns the number of this attempt. A pre-vote and the election after it count as one attempt. */
function nextRetries(role: QuorumRole): number {
  if (role.kind === 'prospective') return role.retries;
  return role.kind === 'candidate' ? role.retries + 1 : 1;
}

export function becomeLeader(state: QuorumState, nowMs: number): QuorumEffect[] {
  const { role } = state;
  assert(role.kind === 'candidate', 'only a candidate becomes the leader');
  const grantingVoters = [...role.votes].filter(([, vote]) => vote === 'granted').map(([id]) => id);
  assert(majorityOf(state) <= grantingVoters.length, 'a leader has the votes of a majority');
  const effects = enter(state, {
    kind: 'leader',
    epoch: role.epoch,
    epochStartOffset: state.log.logEndOffset,
    voters: new Map(state.voters.map((id) => [id, newProgress(id === state.nodeId)])),
    observers: new Map(),
    checkQuorumDeadlineMs: nowMs + checkQuorumTimeoutMs(state),
    fetchedSinceCheck: new Set(),
    voterChange: undefined,
  });
  const begin = { kind: 'append-leader-change', epoch: role.epoch, grantingVoters } as const;
  const moved = movedVoter(state);
  const isBootstrap = state.kraftVersion === 1 && (state.log.votersOffset ?? -1) < 0;
  if (moved === undefined && !isBootstrap) return [...effects, begin];
  const { voterSet } = state;
  const voters = moved === undefined ? voterSet : withVoter(voterSet, moved);
  return [...effects, { ...begin, voters }];
}

/** Returns this voter's current endpoints and versions if the log has outdated ones, else undefined (KIP-853). */
export function movedVoter(state: QuorumState): Voter | undefined {
  const { nodeId: id, directoryId, endpoints, kraftVersion, voterSet } = state;
  const logged = voterSet.find((voter) => voter.id === id && voter.directoryId === directoryId);
  if (kraftVersion === 0 || endpoints.length === 0 || logged === undefined) return undefined;
  const known = completedEndpoints(endpoints, logged.endpoints);
  const own: Voter = { id, directoryId, endpoints: known, ...kraftVersions };
  return isSameVoter(own, logged) ? undefined : own;
}

export function becomeFollower(
  state: QuorumState,
  leader: { readonly leaderId: number; readonly epoch: number },
  nowMs: number,
): QuorumEffect[] {
  assert(leader.leaderId !== state.nodeId, 'a node cannot follow itself');
  return enter(state, newFollowerRole(state, leader, nowMs));
}

/** Returns the role of a follower that has not fetched from this leader yet. */
export function newFollowerRole(
  state: QuorumState,
  { leaderId, epoch }: { readonly leaderId: number; readonly epoch: number },
  nowMs: number,
): FollowerRole {
  const fetchTimeoutMs = randomFetchTimeoutMs(state);
  return {
    kind: 'follower',
    leaderId,
    epoch,
    fetchTimeoutMs,
    fetchDeadlineMs: nowMs + fetchTimeoutMs,
    leaderHighWatermark: undefined,
    isAwaitingLog: false,
    snapshot: undefined,
    hasFetched: false,
    voterUpdateAtMs: nowMs + voterUpdatePeriodMs(state),
  };
}

/** Gives up leadership. The epoch has no leader from now on, and this node does not vote in it. */
export function becomeResigned(
  state: QuorumState,
  role: LeaderRole,
  nowMs: number,
): QuorumEffect[] {
  const peers = state.voters.filter((id) => id !== state.nodeId);
  const endOffset = (id: number) => role.voters.get(id)?.endOffset ?? -1;
  const resigned: ResignedRole = {
    kind: 'resigned',
    epoch: role.epoch,
    electionDeadlineMs: nowMs + randomElectionTimeoutMs(state),
    unacknowledged: new Set(peers),
    preferredSuccessors: peers.toSorted((a, b) => endOffset(b) - endOffset(a)),
  };
  return enter(state, resigned);
}

function enter(state: QuorumState, role: QuorumRole): QuorumEffect[] {
  const before = state.role;
  assert(before.epoch <= role.epoch, 'the epoch never goes back');
  state.role = role;
  state.retryAtMs.clear();
  state.inFlight.clear();
  return [...persist(state), { kind: 'become', role }, ...abandonVoterChange(state, before)];
}

/** Ends a pending voter change with an error. The new leader may or may not commit it. The caller has to check. */
function abandonVoterChange(state: QuorumState, before: QuorumRole): QuorumEffect[] {
  const requestId = before.kind === 'leader' ? before.voterChange?.requestId : undefined;
  if (requestId === undefined) return [];
  const { epoch } = state.role;
  const result = { kind: 'none' } as const;
  const errorCode = 'NOT_LEADER_OR_FOLLOWER';
  const response = { errorCode, epoch, leaderId: leaderIdOf(state), result } as const;
  return [{ kind: 'respond', requestId, response }];
}

function persist(state: QuorumState): QuorumEffect[] {
  const { persisted: before, role } = state;
  const votedDirectoryId = votedDirectoryIdOf(state);
  const election: ElectionState = {
    epoch: role.epoch,
    leaderId: leaderIdOf(state),
    votedId: votedIdOf(state),
    ...(state.kraftVersion === 1 && { kraftVersion: 1 }),
    ...(state.kraftVersion === 1 && votedDirectoryId !== undefined && { votedDirectoryId }),
  };
  // A timeout can make a replica unattached within its epoch. Its vote and the epoch's leader still bind it.
  const isBlank = election.leaderId === undefined && election.votedId === undefined;
  if (isBlank && before?.epoch === election.epoch) return [];
  const isKnown =
    before?.epoch === election.epoch &&
    before.leaderId === election.leaderId &&
    before.votedId === election.votedId;
  state.persisted = election;
  return isKnown ? [] : [{ kind: 'persist', election }];
}

/** Returns the leader of the epoch, as far as this replica knows. */
export function leaderIdOf({
  role,
  nodeId,
}: Pick<QuorumState, 'role' | 'nodeId'>): number | undefined {
  switch (role.kind) {
    case 'leader':
    case 'resigned':
      return nodeId;
    case 'follower':
    case 'prospective':
      return role.leaderId;
    default:
      return undefined;
  }
}

function votedIdOf(state: QuorumState): number | undefined {
  const { role } = state;
  if (role.kind === 'voted' || role.kind === 'prospective') return role.votedId;
  return role.kind === 'candidate' ? state.nodeId : undefined;
}

function votedDirectoryIdOf({ role, directoryId }: QuorumState): string | undefined {
  if (role.kind === 'voted' || role.kind === 'prospective') return role.votedDirectoryId;
  return role.kind === 'candidate' ? directoryId : undefined;
}

export function isVoter(state: QuorumState): boolean {
  return hasVoter(state.voterSet, { id: state.nodeId, directoryId: state.directoryId });
}

/**
 * Returns whether this replica may start an election: as a voter, or as a former voter whose removal may not be
 * committed. Example: of two voters, the leader removes itself and crashes. Its log is the longer one, so no other
 * voter can be elected (Ongaro's Raft thesis, 4.2.2).
 */
export function mayStand(state: QuorumState): boolean {
  if (isVoter(state)) return true;
  const { nodeId: id, directoryId, log, highWatermark = 0 } = state;
  const { votersOffset = -1 } = log;
  const before = votersOffset < highWatermark ? undefined : log.votersAt?.(votersOffset).voters;
  return before !== undefined && hasVoter(before, { id, directoryId });
}

export function hasOtherVoters(state: QuorumState): boolean {
  return state.voterSet.some(({ id }) => id !== state.nodeId);
}

/** Returns a voter's id and directory. */
export function keyOf(state: QuorumState, id: number): ReplicaKey {
  return state.voterSet.find((voter) => voter.id === id) ?? { id, directoryId: ZERO_UUID };
}

/** Returns how many voters are a majority. */
export function majorityOf(state: QuorumState): number {
  return Math.floor(state.rules.countedVoters(state).length / 2) + 1;
}

/** Returns a random time between one and two election timeouts, so that elections seldom start at the same time. */
export function randomElectionTimeoutMs(state: QuorumState): number {
  const { electionTimeoutMs } = state.config;
  return electionTimeoutMs + randomBelow(state.random, electionTimeoutMs);
}

/**
 * Returns the fetch timeout, reduced by a random part of up to a fifth. A leader responds to all followers at the same
 * moment. With equal timeouts, they would all start elections at the same moment after its crash and split the votes.
 */
export function randomFetchTimeoutMs(state: QuorumState): number {
  const { fetchTimeoutMs } = state.config;
  return fetchTimeoutMs - randomBelow(state.random, Math.ceil(fetchTimeoutMs / 5));
}

/**
 * Returns how often a voter checks its entry in the log. By then, it has fetched the newest voters
 * (`FollowerState.updateVoterPeriodMs`).
 */
export function voterUpdatePeriodMs(state: QuorumState): number {
  return state.config.fetchTimeoutMs * 3;
}

/**
 * Returns how long a leader waits for fetches of a majority: 1.5 fetch timeouts. By then, its followers have started
 * an election.
 */
export function checkQuorumTimeoutMs(state: QuorumState): number {
  return state.config.fetchTimeoutMs * 1.5;
}

function newProgress(isLocal: boolean): ReplicaProgress {
  return {
    endOffset: undefined,
    lastFetchAtMs: undefined,
    lastCaughtUpAtMs: undefined,
    lastFetchLeaderEndOffset: -1,
    hasAcknowledged: isLocal,
  };
}
