import { errorNameOf } from '../../protocol/error-codes.ts';
import type { ShareGroupDescribeResponse } from '../../protocol/schemas/77-share-group-describe.ts';
import type { Admin } from '../admin/admin.ts';
import { GroupAdmin, type GroupListing } from '../admin/group-admin.ts';
import { BrokerError } from '../connection/client-errors.ts';
import { CoordinatorClient, type CoordinatorNode } from '../connection/coordinator-client.ts';
import { groupByTopic, type TopicPartition } from '../connection/topic-partition.ts';
import {
  alterShareGroupOffsetsCall,
  deleteShareGroupOffsetsCall,
  describeShareGroupOffsetsCall,
  shareGroupDescribeCall,
} from './share-calls.ts';

export type ShareGroupDescription = ShareGroupDescribeResponse['groups'][number] & {
  readonly coordinator: CoordinatorNode;
};

/** -1 means unknown. */
export interface SharePartitionOffset extends TopicPartition {
  readonly startOffset: number;
  readonly leaderEpoch: number;
  readonly lag: number;
}

/** Requests about share groups. Calls reject with a ClientError. */
export class ShareGroupAdmin {
  readonly #admin: Admin;

  constructor(admin: Admin) {
    this.#admin = admin;
  }

  list(): Promise<readonly GroupListing[]> {
    return new GroupAdmin(this.#admin).list(['share']);
  }

  delete(groupId: string): Promise<void> {
    return new GroupAdmin(this.#admin).delete(groupId);
  }

  describe(groupId: string): Promise<ShareGroupDescription> {
    return this.#ask('describeShareGroups', groupId, async (coordinator) => {
      const [group] = (await coordinator.send(shareGroupDescribeCall, { groupIds: [groupId] }))
        .groups;
      if (group === undefined) throw new BrokerError('UNKNOWN_SERVER_ERROR');
      coordinator.check(group.errorCode, group.errorMessage);
      return { ...group, coordinator: await coordinator.node() };
    });
  }

  offsets(groupId: string): Promise<readonly SharePartitionOffset[]> {
    return this.#ask('listShareGroupOffsets', groupId, async (coordinator) => {
      const { groups } = await coordinator.send(describeShareGroupOffsetsCall, {
        groups: [{ groupId, topics: null }],
      });
      for (const group of groups) coordinator.check(group.errorCode, group.errorMessage);
      return (groups[0]?.topics ?? []).flatMap(({ topicName: topic, partitions }) =>
        partitions.map(
          ({ partitionIndex: partition, errorCode, startOffset, leaderEpoch, lag }) => {
            coordinator.checkTopic(topic, errorCode);
            return { topic, partition, startOffset, leaderEpoch, lag };
          },
        ),
      );
    });
  }

  alterOffsets(
    groupId: string,
    offsets: readonly (TopicPartition & { readonly offset: number })[],
  ): Promise<void> {
    const topics = groupByTopic(offsets).map(({ topic, partitions }) => ({
      topicName: topic,
      partitions: partitions.map(({ partition, offset }) => ({
        partitionIndex: partition,
        startOffset: offset,
      })),
    }));
    return this.#ask('alterShareGroupOffsets', groupId, async (coordinator) => {
      const response = await coordinator.send(alterShareGroupOffsetsCall, { groupId, topics });
      coordinator.check(response.errorCode, response.errorMessage);
      for (const { topicName, partitions } of response.responses) {
        for (const { errorCode } of partitions) coordinator.checkTopic(topicName, errorCode);
      }
    });
  }

  /** Returns the errors by topic. */
  deleteOffsets(
    groupId: string,
    names: readonly string[],
  ): Promise<ReadonlyMap<string, BrokerError>> {
    const topics = names.map((topicName) => ({ topicName }));
    return this.#ask('deleteShareGroupOffsets', groupId, async (coordinator) => {
      const response = await coordinator.send(deleteShareGroupOffsetsCall, { groupId, topics });
      coordinator.check(response.errorCode, response.errorMessage);
      const failed = response.responses.filter(({ errorCode }) => errorCode !== 0);
      return new Map(
        failed.map((each) => [
          each.topicName,
          new BrokerError(errorNameOf(each.errorCode), each.errorMessage),
        ]),
      );
    });
  }

  #ask<T>(
    apiName: string,
    groupId: string,
    attempt: (coordinator: CoordinatorClient) => Promise<T>,
  ): Promise<T> {
    const coordinator = new CoordinatorClient(this.#admin.client, 'group', groupId);
    return this.#admin.retry(apiName, () => attempt(coordinator));
  }
}
