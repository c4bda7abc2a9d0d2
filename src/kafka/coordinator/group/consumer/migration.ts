import type { ClassicGroup } from '../classic-group.ts';
import type { GroupContext } from '../group-context.ts';
import { type GroupRecord, groupMetadataRecord } from '../group-record.ts';
import { type ConsumerGroup, groupTombstones } from './consumer-group.ts';
import { type ConsumerMember, newConsumerMember } from './consumer-member.ts';
import type { GroupTopics } from './group-topics.ts';
import { fromLists } from './partition-sets.ts';
import { assignmentBytes, assignmentOf, subscriptionOf } from './subscription-bytes.ts';

// Simplified: a downgrade takes two writes. The last member with the new protocol leaves, then the group is converted.
// Kafka does both in one.

/** Whether a member with the new protocol may turn this classic group into a consumer group. */
export function canUpgrade(group: ClassicGroup, { config }: GroupContext): boolean {
  const { migrationPolicy, maxSize } = config.consumer;
  const isEnabled = migrationPolicy === 'upgrade' || migrationPolicy === 'bidirectional';
  return isEnabled && group.protocolType === 'consumer' && group.members.size <= maxSize;
}

/** Whether the last member with the new protocol has left, so that the group can become a classic one. */
export function canDowngrade(group: ConsumerGroup, { config }: GroupContext): boolean {
  const { migrationPolicy } = config.consumer;
  const isEnabled = migrationPolicy === 'downgrade' || migrationPolicy === 'bidirectional';
  return isEnabled && group.hasOnlyClassicMembers && group.members.size <= config.groupMaxSize;
}

/** Turns a classic group into records of a consumer group, with the same generation and assignments. */
export function upgradeRecords(group: ClassicGroup, topics: GroupTopics): readonly GroupRecord[] {
  const { groupId, generationId } = group;
  const members = [...group.members.values()].map((member): ConsumerMember => {
    const protocol =
      member.protocols.find(({ name }) => name === group.protocolName) ?? member.protocols[0];
    const subscription = subscriptionOf(protocol);
    return {
      ...newConsumerMember(member.memberId),
      memberEpoch: generationId,
      previousMemberEpoch: generationId,
      instanceId: member.groupInstanceId,
      rackId: subscription.rackId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      subscribedTopicNames: subscription.topics,
      assignedPartitions: fromLists(assignmentOf(member.assignment, topics)),
      classicMemberMetadata: {
        sessionTimeoutMs: member.sessionTimeoutMs,
        supportedProtocols: member.protocols,
      },
    };
  });
  return [
    groupMetadataRecord(groupId, null),
    { kind: 'group-epoch', groupId, value: generationId },
    ...members.flatMap((member): readonly GroupRecord[] => {
      const ids = { groupId, memberId: member.memberId };
      return [
        { kind: 'member', ...ids, value: member },
        { kind: 'target-assignment', ...ids, value: member.assignedPartitions },
        { kind: 'current-assignment', ...ids, value: member },
      ];
    }),
    { kind: 'assignment-epoch', groupId, value: generationId },
  ];
}

/** Turns a consumer group whose members all use the classic protocol into the records of a classic group. */
export function downgradeRecords(
  group: ConsumerGroup,
  topics: GroupTopics,
  nowMs: number,
): readonly GroupRecord[] {
  const { groupId, groupEpoch, members } = group;
  const [leader] = members.values();
  const protocol = sharedProtocol([...members.values()]);
  const value = {
    protocolType: 'consumer',
    generation: groupEpoch,
    protocol,
    leader: leader?.memberId ?? null,
    currentStateTimestamp: nowMs,
    members: [...members.values()].map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.instanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      rebalanceTimeout: member.rebalanceTimeoutMs,
      sessionTimeout: member.classicMemberMetadata?.sessionTimeoutMs ?? -1,
      subscription:
        member.classicMemberMetadata?.supportedProtocols.find(({ name }) => name === protocol)
          ?.metadata ?? new Uint8Array(0),
      assignment: assignmentBytes(member, topics),
    })),
  };
  return [...groupTombstones(group), groupMetadataRecord(groupId, value)];
}

/** Each join has checked that all members share a protocol. */
function sharedProtocol(members: readonly ConsumerMember[]): string | null {
  const protocolsOf = ({ classicMemberMetadata }: ConsumerMember) =>
    classicMemberMetadata?.supportedProtocols.map(({ name }) => name) ?? [];
  const [first, ...others] = members.map(protocolsOf);
  return first?.find((name) => others.every((names) => names.includes(name))) ?? null;
}
