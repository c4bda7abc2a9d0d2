import type { OffsetToCommit } from '../connection/group-coordinator-client.ts';
import { formatTopicPartition, type TopicPartition } from '../connection/topic-partition.ts';
import type { FetchedRecords } from './fetched-records.ts';

export type ResetStrategy = 'earliest' | 'latest';

/** The consumer's state for one assigned partition. */
export interface ConsumedPartition extends TopicPartition {
  /** The offset of the next record for the application. Undefined until it is known. */
  position: number | undefined;
  /** The end of the partition as of the last fetch: the first offset that cannot be read yet. */
  endOffset: number | undefined;
  /** The leader epoch of the record before `position`. A commit names it. -1 means unknown (KIP-320). */
  leaderEpoch: number;
  /** The timestamp of the last record that a poll has returned. -1 before the first. */
  timestamp: number;
  /** Where to start without a position. Undefined means the committed offset. */
  reset: ResetStrategy | undefined;
  isPaused: boolean;
  isFetching: boolean;
  /** Fetched records that poll has not returned yet. */
  fetched: FetchedRecords | undefined;
  /** Counts seeks. A response to a fetch from before the last seek is dropped. */
  seeks: number;
  notBeforeMs: number;
  /** KIP-392: the replica that the leader told this consumer to read from, and when that expires. */
  preferredReadReplica: { readonly nodeId: number; readonly untilMs: number } | undefined;
}

/** The partitions that a consumer reads, assigned manually or by its group (Kafka's SubscriptionState). */
export class SubscriptionState {
  readonly #partitions = new Map<string, ConsumedPartition>();

  get partitions(): readonly ConsumedPartition[] {
    return [...this.#partitions.values()];
  }

  get(partition: TopicPartition): ConsumedPartition | undefined {
    return this.#partitions.get(formatTopicPartition(partition));
  }

  /** Replaces the assignment. Partitions that stay keep their state. */
  assign(partitions: readonly TopicPartition[]): void {
    const before = new Map(this.#partitions);
    this.#partitions.clear();
    for (const { topic, partition } of partitions) {
      const key = formatTopicPartition({ topic, partition });
      this.#partitions.set(key, before.get(key) ?? newPartition(topic, partition));
    }
  }

  seek(partition: ConsumedPartition, position: number | undefined, reset?: ResetStrategy): void {
    partition.position = position;
    partition.leaderEpoch = -1;
    partition.reset = reset;
    partition.fetched = undefined;
    partition.seeks += 1;
  }

  /** Returns all known positions in the form that OffsetCommit needs. */
  positions(): readonly (TopicPartition & OffsetToCommit)[] {
    return this.partitions.flatMap(({ topic, partition, position, leaderEpoch }) =>
      position === undefined ? [] : { topic, partition, offset: position, leaderEpoch },
    );
  }
}

function newPartition(topic: string, partition: number): ConsumedPartition {
  return {
    topic,
    partition,
    position: undefined,
    endOffset: undefined,
    leaderEpoch: -1,
    timestamp: -1,
    reset: undefined,
    isPaused: false,
    isFetching: false,
    fetched: undefined,
    seeks: 0,
    notBeforeMs: 0,
    preferredReadReplica: undefined,
  };
}
