/** Receives committed records and leader changes, in log order, one call after another. */
export interface RaftListener {
  /** Called with each committed batch, once. Control records are left out. */
  handleCommit(batch: CommittedBatch): void;
  /** Called when the log begins with a snapshot or was replaced by one. The snapshot replaces all earlier state. */
  handleLoadSnapshot(snapshot: LoadedSnapshot): void;
  /**
   * Called when the epoch or its leader changes. If this node is the new leader, the call comes after all records of
   * earlier epochs, so that a leader has the complete state.
   */
  handleLeaderChange(leader: LeaderAndEpoch): void;
}

export interface CommittedBatch {
  readonly baseOffset: number;
  /** Offset of the last record, including control records. */
  readonly lastOffset: number;
  readonly epoch: number;
  readonly appendedAtMs: number;
  /** Record values: `values[i]` has the offset `baseOffset + i`. Empty for a control batch. */
  readonly values: readonly Uint8Array[];
}

export interface LoadedSnapshot {
  readonly endOffset: number;
  readonly epoch: number;
  readonly lastContainedLogTimestampMs: number;
  readonly values: readonly Uint8Array[];
}

export interface LeaderAndEpoch {
  /** undefined during an election. */
  readonly leaderId: number | undefined;
  readonly epoch: number;
}

/** The quorum as its users see it. `RaftClient` implements it, and so does the log of ZooKeeper mode. */
export interface Quorum {
  readonly nodeId: number;
  readonly leaderAndEpoch: LeaderAndEpoch;
  /** Offset of the next appended record. */
  readonly logEndOffset: number;
  /** Offset after the last committed record; undefined if unknown. */
  readonly highWatermark: number | undefined;
  /**
   * Appends the values as one batch and returns their offsets. `handleCommit` reports the commit. Throws
   * NotLeaderError unless this node leads `epoch`.
   */
  append(epoch: number, values: readonly Uint8Array[]): AppendedBatch;
  /** Adds a listener. It receives everything from the start of the log or from the latest snapshot. */
  register(listener: RaftListener): void;
  /** Stores a snapshot of all records before `endOffset`. They must be committed. */
  createSnapshot(endOffset: number, snapshot: SnapshotContent): Promise<void>;
}

export interface AppendedBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly appendedAtMs: number;
}

export interface SnapshotContent {
  readonly lastContainedLogTimestampMs: number;
  readonly values: readonly Uint8Array[];
}

/** This node is not the leader of the epoch. */
export class NotLeaderError extends Error {
  override readonly name = 'NotLeaderError';
  readonly leader: LeaderAndEpoch;
  constructor(leader: LeaderAndEpoch) {
    super(`the leader of epoch ${leader.epoch} is ${leader.leaderId ?? 'not known'}`);
    this.leader = leader;
  }
}
