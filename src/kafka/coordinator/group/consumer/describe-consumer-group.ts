import type { MessageInput } from '../../../protocol/schema.ts';
import type { consumerGroupDescribeResponse } from '../../../protocol/schemas/69-consumer-group-describe.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { usesClassicProtocol } from './consumer-member.ts';
import type { GroupTopics } from './group-topics.ts';
import { type PartitionSets, toLists } from './partition-sets.ts';

export type DescribedConsumerGroup = NonNullable<
  MessageInput<typeof consumerGroupDescribeResponse>['groups']
>[number];

/** Describes a consumer group with its members' current and target assignments. */
export function describeConsumerGroup(
  group: ConsumerGroup,
  assignorName: string,
  topics: GroupTopics,
): DescribedConsumerGroup {
  return {
    groupId: group.groupId,
    groupState: group.state,
    groupEpoch: group.groupEpoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName,
    members: Array.from(group.members.values(), (member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      rackId: member.rackId,
      memberEpoch: member.memberEpoch,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: member.subscribedTopicNames,
      subscribedTopicRegex: member.subscribedTopicRegex ?? '',
      assignment: withNames(member.assignedPartitions, topics),
      targetAssignment: withNames(group.targetOf(member), topics),
      // KIP-1099
      memberType: usesClassicProtocol(member) ? 0 : 1,
    })),
  };
}

/** Topics that were deleted are left out. */
function withNames(sets: PartitionSets, topics: GroupTopics) {
  return {
    topicPartitions: toLists(sets).flatMap(({ topicId, partitions }) => {
      const topicName = topics.nameOf(topicId);
      return topicName === undefined ? [] : [{ topicId, topicName, partitions }];
    }),
  };
}
