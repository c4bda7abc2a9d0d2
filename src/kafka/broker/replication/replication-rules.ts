/** The offsets of a leader's log that an acknowledgement depends on. */
export interface LeaderOffsets {
  readonly highWatermark: number;
  readonly logEndOffset: number;
}

/**
 * The rules that guarantee that acknowledged records are never lost and that transactions are atomic. Brokers use
 * `kafkaReplicationRules`. The simulator replaces single rules by wrong ones (`BrokerPorts.replicationRules`) to prove
 * that its checks find the defect.
 */
export interface ReplicationRules {
  /** Whether all in-sync replicas have the records before `requiredOffset`, so that acks=all succeeds. */
  readonly isReplicated: (leader: LeaderOffsets, requiredOffset: number) => boolean;
  /**
   * How a new follower removes records that the leader does not have. `by-epoch` compares leader epochs with the
   * leader (KIP-101, KIP-279). `by-high-watermark` truncates to the follower's own high watermark, as Kafka did before
   * 0.11. This can lose acknowledged records.
   */
  readonly truncation: 'by-epoch' | 'by-high-watermark';
  /** Returns the offset before which a `read_committed` consumer sees records. */
  readonly committedEnd: (log: StableOffsets) => number;
  /** Whether Fetch returns the aborted transactions to `read_committed` consumers. */
  readonly tellsAborted: boolean;
  /** Whether a producer with this epoch may still change its transaction, or is fenced. */
  readonly isCurrentProducer: (knownEpoch: number, producerEpoch: number) => boolean;
}

interface StableOffsets {
  readonly highWatermark: number;
  readonly lastStableOffset: number;
}

export const kafkaReplicationRules: ReplicationRules = {
  isReplicated: ({ highWatermark }, requiredOffset) => requiredOffset <= highWatermark,
  truncation: 'by-epoch',
  committedEnd: ({ lastStableOffset }) => lastStableOffset,
  tellsAborted: true,
  isCurrentProducer: (knownEpoch, producerEpoch) => knownEpoch === producerEpoch,
};
