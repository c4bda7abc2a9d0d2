import type { ErrorCode } from '../../protocol/error-codes.ts';
import { consumerOffsetsTopic } from '../../protocol/internal-topics.ts';
import type { CoordinatorRuntime } from '../runtime/coordinator-runtime.ts';
import type { CoordinatorType } from '../runtime/coordinator-type.ts';
import type { GroupConfig } from './group-config.ts';
import { decodeGroupRecord, encodeGroupRecord, type GroupRecord } from './group-record.ts';
import { GroupShard } from './group-shard.ts';

export type GroupRuntime = CoordinatorRuntime<GroupShard, GroupRecord, GroupConfig>;

export const groupCoordinatorType: CoordinatorType<GroupShard, GroupRecord, GroupConfig> = {
  topic: consumerOffsetsTopic,
  loadSource: 'kafka.coordinator.group.GroupMetadataManager',
  source: 'kafka.coordinator.group.GroupCoordinator',
  createShard: (context) => new GroupShard(context),
  encode: encodeGroupRecord,
  decode: decodeGroupRecord,
  appendError,
  loadedMessage: ({ nodeId, partition, leaderEpoch, elapsedMs }) =>
    `[GroupMetadataManager brokerId=${nodeId}] Finished loading offsets and group metadata from __consumer_offsets-${partition} in ${elapsedMs} milliseconds for epoch ${leaderEpoch}, of which 0 milliseconds was spent in the scheduler.`,
};

/** Converts an append error to the error for the client, like Kafka's `GroupMetadataManager.storeGroup`. */
function appendError(errorCode: ErrorCode): ErrorCode {
  switch (errorCode) {
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'NOT_ENOUGH_REPLICAS':
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
    case 'REQUEST_TIMED_OUT':
      return 'COORDINATOR_NOT_AVAILABLE';
    case 'NOT_LEADER_OR_FOLLOWER':
    case 'KAFKA_STORAGE_ERROR':
      return 'NOT_COORDINATOR';
    case 'MESSAGE_TOO_LARGE':
    case 'RECORD_LIST_TOO_LARGE':
    case 'INVALID_FETCH_SIZE':
      return 'INVALID_COMMIT_OFFSET_SIZE';
    default:
      return errorCode;
  }
}
