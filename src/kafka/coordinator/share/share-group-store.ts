import type { GroupTopics } from '../group/consumer/group-topics.ts';
import type { GroupRuntime } from '../group/group-coordinator-type.ts';
import { commitRecords, shardOf } from './commit-records.ts';
import { type SharedTopic, ShareGroup } from './share-group.ts';
import type { ShareGroupRecord } from './share-group-record.ts';
import { shareError } from './share-state.ts';

/** Reads and writes the share groups in the group coordinator's shards. Methods throw or reject with GroupError. */
export class ShareGroupStore {
  readonly topics: GroupTopics;
  readonly #runtime: GroupRuntime;

  constructor(runtime: GroupRuntime) {
    this.#runtime = runtime;
    this.topics = runtime.config.topics;
  }

  *all(): Generator<ShareGroup> {
    for (const [, shard] of this.#runtime.activeShards()) yield* shard.shareGroups.values();
  }

  has(groupId: string): boolean {
    const shard = this.#runtime.shardFor(groupId);
    return shard.kind === 'shard' && shard.shareGroups.has(groupId);
  }

  get(groupId: string): ShareGroup {
    const group = this.getOrNew(groupId);
    if (this.has(groupId)) return group;
    throw shareError('GROUP_ID_NOT_FOUND', `Group ${groupId} not found.`);
  }

  /** A new group exists only after its first record. */
  getOrNew(groupId: string): ShareGroup {
    if (groupId === '') throw shareError('INVALID_GROUP_ID');
    const { groups, consumerGroups, shareGroups } = shardOf(this.#runtime, groupId);
    if (groups.has(groupId) || consumerGroups.get(groupId) !== undefined) {
      throw shareError('GROUP_ID_NOT_FOUND', `Group ${groupId} is not a share group.`);
    }
    return shareGroups.get(groupId) ?? new ShareGroup(groupId);
  }

  /** Leaves out deleted topics. */
  existing(topics: readonly SharedTopic[]): readonly SharedTopic[] {
    return topics.filter(({ topicId }) => this.topics.nameOf(topicId) !== undefined);
  }

  commit(groupId: string, records: readonly ShareGroupRecord[]): Promise<void> {
    return commitRecords(this.#runtime, groupId, records);
  }

  /** Commits records that change the assignment, and starts the group's next epoch. */
  advance({ groupId, epoch }: ShareGroup, records: readonly ShareGroupRecord[]): Promise<void> {
    const value = { epoch: epoch + 1, metadataHash: 0 };
    return this.commit(groupId, [{ kind: 'share-group', groupId, value }, ...records]);
  }
}
