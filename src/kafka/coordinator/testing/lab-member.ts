import type { Scheduler } from '../../../base/scheduler.ts';
import type { TopicPartition } from '../../client/connection/topic-partition.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../protocol/schemas/68-consumer-group-heartbeat.ts';
import type { ConsumerHeartbeatResponse } from '../group/consumer/consumer-groups.ts';
import type { GroupCoordinator } from '../group/group-coordinator.ts';
import type { Caller } from '../runtime/shard-context.ts';

/** A member that the lab watches. */
export interface LabMember {
  readonly memberId: string;
  /** The partitions that it reads now, as `topic-partition`. */
  readonly owned: ReadonlySet<string>;
  readonly topics: readonly string[];
  readonly isAlive: boolean;
  kill(): void;
  leave(): void;
}

/** Partitions of one topic, as a response lists them. */
export interface ListedPartitions {
  readonly topicId?: string | undefined;
  readonly partitions?: readonly number[] | undefined;
}

/** What a simulated member needs of its lab. */
export interface MemberWorld {
  readonly groupId: string;
  readonly scheduler: Scheduler;
  readonly caller: Caller;
  readonly coordinator: GroupCoordinator;
  send(request: ConsumerGroupHeartbeatRequest): Promise<ConsumerHeartbeatResponse>;
  partitionsOf(topics: readonly string[]): readonly TopicPartition[];
  /** Turns partitions by topic id into names such as `orders-0`. */
  toNames(listed: readonly ListedPartitions[]): ReadonlySet<string>;
  toLists(
    names: ReadonlySet<string>,
  ): readonly { readonly topicId: string; readonly partitions: readonly number[] }[];
  /** Throws AssertionError if two members read the same partition. */
  expectOneOwner(): void;
}
