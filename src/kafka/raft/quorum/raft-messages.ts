import type { ErrorCode } from '../../protocol/error-codes.ts';
import type { OffsetAndEpoch } from '../log/raft-log.ts';
import type { ReplicaKey, Voter } from '../voters/voter-set.ts';

/** The requests that replicas of the quorum send to each other. */
export type RaftRequest =
  | VoteMessage
  | BeginQuorumEpochMessage
  | EndQuorumEpochMessage
  | FetchMessage
  | FetchSnapshotMessage
  | UpdateVoterMessage;

export interface VoteMessage {
  readonly api: 'vote';
  /** Asks only whether the voter would grant its vote (KIP-996). */
  readonly isPreVote?: boolean;
  readonly epoch: number;
  readonly candidateId: number;
  readonly candidateDirectoryId?: string;
  /** The voter that should receive this request (KIP-853). */
  readonly voter?: ReplicaKey;
  readonly lastEpoch: number;
  readonly logEndOffset: number;
}

export interface BeginQuorumEpochMessage {
  readonly api: 'begin-quorum-epoch';
  readonly epoch: number;
  readonly leaderId: number;
  /** The voter that should receive this request (KIP-853). */
  readonly voter?: ReplicaKey;
}

export interface EndQuorumEpochMessage {
  readonly api: 'end-quorum-epoch';
  readonly epoch: number;
  readonly leaderId: number;
  readonly preferredSuccessors: readonly number[];
  /** The preferred successors with their directories (KIP-853). */
  readonly preferredCandidates?: readonly ReplicaKey[];
}

/** A voter change that an administrator requests from the leader (KIP-853). */
export type VoterChangeMessage =
  | {
      readonly kind: 'add';
      readonly voter: Voter;
      readonly timeoutMs: number;
    }
  | { readonly kind: 'remove'; readonly key: ReplicaKey; readonly timeoutMs: number };

/** A voter reports its current listeners and supported versions (KIP-853). */
export interface UpdateVoterMessage {
  readonly api: 'update-voter';
  readonly epoch: number;
  readonly voter: Voter;
}

export interface FetchMessage {
  readonly api: 'fetch';
  readonly epoch: number;
  readonly replicaId: number;
  readonly replicaDirectoryId?: string;
  readonly fetchOffset: number;
  readonly lastFetchedEpoch: number;
  /** How long the leader may wait for new records. */
  readonly maxWaitMs: number;
}

export interface FetchSnapshotMessage {
  readonly api: 'fetch-snapshot';
  readonly epoch: number;
  readonly replicaId: number;
  readonly replicaDirectoryId?: string;
  readonly id: OffsetAndEpoch;
  readonly position: number;
  readonly maxBytes: number;
}

/** Every response has the epoch and the leader, so that the other replica can catch up. */
export interface RaftResponse {
  readonly errorCode: ErrorCode;
  /** Details for the administrator. */
  readonly errorMessage?: string;
  readonly epoch: number;
  readonly leaderId: number | undefined;
  readonly result: RaftResult;
}

export type RaftResult =
  | { readonly kind: 'none' }
  | { readonly kind: 'vote'; readonly isGranted: boolean }
  | {
      readonly kind: 'records';
      readonly records: Uint8Array;
      readonly highWatermark: number | undefined;
    }
  | { readonly kind: 'diverging'; readonly end: OffsetAndEpoch }
  | { readonly kind: 'snapshot'; readonly id: OffsetAndEpoch }
  | {
      readonly kind: 'snapshot-part';
      readonly id: OffsetAndEpoch;
      readonly sizeBytes: number;
      readonly position: number;
      readonly bytes: Uint8Array;
    };
