import { errorCodeOf } from '../../protocol/error-codes.ts';
import type {
  DescribeQuorumRequest,
  DescribeQuorumResponse,
  DescribeQuorumResponsePartitionData,
  ReplicaState,
} from '../../protocol/schemas/55-describe-quorum.ts';
import { ZERO_UUID } from '../../protocol/uuid.ts';
import type { LeaderRole, ReplicaProgress } from '../quorum/quorum-role.ts';
import { leaderIdOf } from '../quorum/quorum-transitions.ts';
import type { QuorumState } from '../quorum/quorum-types.ts';

/**
 * Both clocks, read at the same moment. Progress is kept in monotonic time, but the response needs wall-clock time.
 */
export interface Moment {
  readonly nowMs: number;
  readonly monotonicMs: number;
}

const METADATA_TOPIC = '__cluster_metadata';

/** Handles DescribeQuorum (55, KIP-595 and KIP-836). Only the leader knows the progress of the other replicas. */
export function describeQuorum(
  state: QuorumState,
  request: DescribeQuorumRequest,
  moment: Moment,
): DescribeQuorumResponse {
  const [topic] = request.topics;
  const isValid =
    request.topics.length === 1 &&
    topic?.topicName === METADATA_TOPIC &&
    topic.partitions.length === 1 &&
    topic.partitions[0]?.partitionIndex === 0;
  const topics = isValid
    ? [{ topicName: METADATA_TOPIC, partitions: [describePartition(state, moment)] }]
    : request.topics.map(({ topicName, partitions }) => ({
        topicName,
        partitions: partitions.map(({ partitionIndex }) =>
          failure('UNKNOWN_TOPIC_OR_PARTITION', partitionIndex),
        ),
      }));
  return { errorCode: 0, errorMessage: '', topics, nodes: [] };
}

function failure(
  errorName: 'UNKNOWN_TOPIC_OR_PARTITION' | 'NOT_LEADER_OR_FOLLOWER',
  partitionIndex = 0,
): DescribeQuorumResponsePartitionData {
  return {
    partitionIndex,
    errorCode: errorCodeOf(errorName),
    errorMessage: null,
    leaderId: 0,
    leaderEpoch: 0,
    highWatermark: 0,
    currentVoters: [],
    observers: [],
  };
}

function describePartition(
  state: QuorumState,
  moment: Moment,
): DescribeQuorumResponsePartitionData {
  const { role } = state;
  if (role.kind !== 'leader') {
    const leaderId = leaderIdOf(state) ?? -1;
    return { ...failure('NOT_LEADER_OR_FOLLOWER'), leaderId, leaderEpoch: role.epoch };
  }
  return {
    ...failure('NOT_LEADER_OR_FOLLOWER'),
    errorCode: 0,
    errorMessage: '',
    leaderId: state.nodeId,
    leaderEpoch: role.epoch,
    highWatermark: state.highWatermark ?? -1,
    currentVoters: replicas(state, role.voters, role, moment),
    observers: replicas(state, role.observers, role, moment),
  };
}

function replicas(
  state: QuorumState,
  progress: LeaderRole['voters'],
  role: LeaderRole,
  moment: Moment,
): readonly ReplicaState[] {
  return [...progress].map(([id, replica]) =>
    id === state.nodeId
      ? describeLeader(state, role, moment)
      : describeReplica(state, [id, replica], moment),
  );
}

/** Describes the leader itself, which is always caught up. */
function describeLeader(state: QuorumState, role: LeaderRole, { nowMs }: Moment): ReplicaState {
  const id = state.nodeId;
  return {
    replicaId: id,
    replicaDirectoryId: directoryOf(state, id, undefined),
    logEndOffset: role.voters.get(id)?.endOffset ?? -1,
    lastFetchTimestamp: nowMs,
    lastCaughtUpTimestamp: nowMs,
  };
}

function describeReplica(
  state: QuorumState,
  [id, replica]: readonly [number, ReplicaProgress],
  moment: Moment,
): ReplicaState {
  const wallClock = (atMs: number | undefined) =>
    atMs === undefined ? -1 : Math.round(moment.nowMs - (moment.monotonicMs - atMs));
  return {
    replicaId: id,
    replicaDirectoryId: directoryOf(state, id, replica),
    logEndOffset: replica.endOffset ?? -1,
    lastFetchTimestamp: wallClock(replica.lastFetchAtMs),
    lastCaughtUpTimestamp: wallClock(replica.lastCaughtUpAtMs),
  };
}

/** Returns the replica's directory id. Configured voters have none (KIP-853). */
function directoryOf(
  { kraftVersion, voterSet }: QuorumState,
  id: number,
  replica: ReplicaProgress | undefined,
): string {
  if (kraftVersion === 0) return ZERO_UUID;
  const voter = voterSet.find((each) => each.id === id);
  return replica?.directoryId ?? voter?.directoryId ?? ZERO_UUID;
}
