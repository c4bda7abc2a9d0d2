import type { ErrorCode } from '../../protocol/error-codes.ts';
import type { Partition } from '../replication/partition.ts';

/** Checks the leader epoch of a query for offsets. Only -1 means none. In a Fetch, every negative epoch does. */
export function leaderEpochError(partition: Partition, currentLeaderEpoch: number): ErrorCode {
  if (currentLeaderEpoch < -1) return 'FENCED_LEADER_EPOCH';
  return partition.checkLeaderEpoch(currentLeaderEpoch);
}
