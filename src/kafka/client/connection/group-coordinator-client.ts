import { offsetCommitCall, offsetFetchCall } from './api-calls.ts';
import type { ClusterClient } from './cluster-client.ts';
import { CoordinatorClient } from './coordinator-client.ts';
import { groupByTopic, type TopicPartition } from './topic-partition.ts';

export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
}

export interface OffsetToCommit {
  readonly metadata?: string;
  readonly offset: number;
  /** The leader epoch of the record before it. -1 or undefined means unknown. */
  readonly leaderEpoch?: number;
}

/** The group member that commits offsets (Java's ConsumerGroupMetadata). */
export interface ConsumerGroupMetadata {
  readonly groupId: string;
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** The client for one group's coordinator. Reads and writes committed offsets. */
export class GroupCoordinatorClient extends CoordinatorClient {
  constructor(client: ClusterClient, groupId: string) {
    super(client, 'group', groupId);
  }

  get groupId(): string {
    return this.key;
  }

  /**
   * Returns the committed offsets of the given partitions, by default of all. Leaves out partitions without one.
   * A client can commit a negative offset. Only a call for all partitions returns it.
   */
  async fetchOffsets(
    partitions: readonly TopicPartition[] | undefined,
  ): Promise<readonly CommittedOffset[]> {
    const topics =
      partitions === undefined
        ? null
        : groupByTopic(partitions).map(({ topic, partitions: own }) => ({
            name: topic,
            partitionIndexes: own.map(({ partition }) => partition),
          }));
    const { groupId } = this;
    const response = await this.send(offsetFetchCall, (version) => ({
      ...(version < 8 ? { groupId, topics } : { groups: [{ groupId, memberEpoch: -1, topics }] }),
      // As in Java, an open transaction delays a consumer, but not an admin's list of all offsets.
      requireStable: partitions !== undefined,
    }));
    const group = response.groups[0] ?? response;
    this.check(group.errorCode);
    return group.topics.flatMap(({ name, partitions: own }) =>
      own.flatMap((each) => {
        this.checkTopic(name, each.errorCode);
        if (each.committedOffset < 0 && partitions !== undefined) return [];
        return {
          topic: name,
          partition: each.partitionIndex,
          offset: each.committedOffset,
          leaderEpoch: each.committedLeaderEpoch,
          metadata: each.metadata ?? '',
        };
      }),
    );
  }

  /** Commits offsets. Use generation -1 and an empty member id to commit from outside an empty group. */
  async commitOffsets(
    offsets: readonly (TopicPartition & OffsetToCommit)[],
    member: {
      readonly generationId: number;
      readonly memberId: string;
      readonly groupInstanceId: string | null;
    },
  ): Promise<void> {
    const response = await this.send(offsetCommitCall, {
      groupId: this.groupId,
      generationIdOrMemberEpoch: member.generationId,
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      topics: groupByTopic(offsets).map(({ topic, partitions }) => ({
        name: topic,
        partitions: partitions.map(({ partition, offset, leaderEpoch, metadata = '' }) => ({
          partitionIndex: partition,
          committedOffset: offset,
          committedLeaderEpoch: leaderEpoch ?? -1,
          committedMetadata: metadata,
        })),
      })),
    });
    for (const topic of response.topics) {
      for (const { errorCode } of topic.partitions) this.checkTopic(topic.name, errorCode);
    }
  }
}
