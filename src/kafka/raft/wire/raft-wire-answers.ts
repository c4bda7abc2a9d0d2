import { defaultErrorMessage, type ErrorCode, errorCodeOf } from '../../protocol/error-codes.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import type { fetchSnapshotResponse } from '../../protocol/schemas/59-fetch-snapshot.ts';
import type { AddRaftVoterResponse } from '../../protocol/schemas/80-add-raft-voter.ts';
import type { RaftResponse, RaftResult } from '../quorum/raft-messages.ts';

/** The parts that responses of the quorum's APIs share. */

export const inconsistentClusterId = { errorCode: errorCodeOf('INCONSISTENT_CLUSTER_ID') };
export const invalidRequest = { errorCode: errorCodeOf('INVALID_REQUEST') };

export function changeAnswer({ errorCode, errorMessage }: RaftResponse): AddRaftVoterResponse {
  // On success, Kafka sends the message "NONE".
  return refusedChange(errorCode, errorCode === 'NONE' ? 'NONE' : errorMessage);
}

export function refusedChange(
  errorCode: ErrorCode,
  errorMessage = defaultErrorMessage(errorCode),
): AddRaftVoterResponse {
  return { throttleTimeMs: 0, errorCode: errorCodeOf(errorCode), errorMessage };
}

export function leaderOf({ leaderId, epoch }: RaftResponse) {
  return { leaderId: leaderId ?? -1, leaderEpoch: epoch };
}

export function common(response: RaftResponse) {
  return { errorCode: errorCodeOf(response.errorCode), ...leaderOf(response) };
}

export function fetched(result: RaftResult) {
  switch (result.kind) {
    case 'records':
      return { records: result.records, highWatermark: result.highWatermark ?? -1 };
    case 'diverging':
      return {
        ...noRecords,
        divergingEpoch: { epoch: result.end.epoch, endOffset: result.end.offset },
      };
    case 'snapshot':
      return {
        ...noRecords,
        snapshotId: { epoch: result.id.epoch, endOffset: result.id.offset },
      };
    default:
      return noRecords;
  }
}

const noRecords = { records: new Uint8Array(0), highWatermark: -1 };

export function unknownSnapshotTopic(
  name: string,
  index: number,
  snapshotId: { readonly endOffset: number; readonly epoch: number },
): MessageInput<typeof fetchSnapshotResponse> {
  const answer = {
    index,
    errorCode: errorCodeOf('UNKNOWN_TOPIC_OR_PARTITION'),
    snapshotId,
    size: 0,
    position: 0,
    unalignedRecords: new Uint8Array(0),
  };
  return { topics: [{ name, partitions: [answer] }] };
}
