import type { PartitionSets } from './partition-sets.ts';

/** A member, as an assignor sees it. */
export interface AssignedMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** The ids of the topics that it subscribes to. All of them exist. */
  readonly topicIds: ReadonlySet<string>;
  /** Its partitions in the last target assignment. */
  readonly assignment: PartitionSets;
}

/** Distributes partitions among the members of a consumer group on the broker (`group.consumer.assignors`). */
export interface ServerAssignor {
  readonly name: string;
  /** Returns partitions by member id. Each partition of a subscribed topic has exactly one owner. */
  assign(
    members: readonly AssignedMember[],
    partitionCounts: ReadonlyMap<string, number>,
  ): ReadonlyMap<string, PartitionSets>;
}
