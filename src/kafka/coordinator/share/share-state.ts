import { defaultErrorMessage, type ErrorCode, errorCodeOf } from '../../protocol/error-codes.ts';
import type {
  ShareSnapshotKey,
  ShareSnapshotValue,
} from '../../protocol/schemas/records/share-snapshot.ts';
import { GroupError } from '../group/consumer/group-error.ts';

/** A share partition: one partition of a topic, as one share group sees it. */
export type SharePartitionKey = ShareSnapshotKey;
export type StateBatch = ShareSnapshotValue['stateBatches'][number];

export interface ShareState {
  /** The group's epoch when it last set the start offset. It fences leaders that have missed a reset. */
  readonly stateEpoch: number;
  /** The epoch of the partition's latest leader. It fences earlier leaders. */
  readonly leaderEpoch: number;
  /** All records before this offset are done. -1 until `share.auto.offset.reset` has been applied. */
  readonly startOffset: number;
  /** How many records after the start offset are done. */
  readonly deliveryCompleteCount: number;
  readonly stateBatches: readonly StateBatch[];
}

export const noShareState: ShareState = {
  stateEpoch: 0,
  leaderEpoch: 0,
  startOffset: -1,
  deliveryCompleteCount: 0,
  stateBatches: [],
};

/** The requests to the share coordinator, API keys 83 to 87. */
export type StateOperation = 'initialize' | 'read' | 'write' | 'delete' | 'summarize';

/** Port: the store of share partitions' states (Kafka's `Persister`). */
export interface Persister {
  /** Resolves when the in-sync replicas have the result. Rejects with GroupError. */
  call(
    operation: StateOperation,
    key: SharePartitionKey,
    state?: Partial<ShareState>,
  ): Promise<ShareState>;
}

/** Returns the text whose hash selects the partition of `__share_group_state`. */
export function coordinatorKeyOf({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${groupId}:${topicId}:${partition}`;
}

export function shareError(errorCode: ErrorCode, message?: string | null): GroupError {
  return new GroupError(errorCode, message ?? defaultErrorMessage(errorCode));
}

export interface ErrorFields {
  readonly errorCode: number;
  readonly errorMessage: string;
}

/** Converts a GroupError to the fields of a response. Rethrows other errors. */
export function errorFieldsOf(error: unknown): ErrorFields {
  if (!(error instanceof GroupError)) throw error;
  return { errorCode: errorCodeOf(error.errorCode), errorMessage: error.message };
}
