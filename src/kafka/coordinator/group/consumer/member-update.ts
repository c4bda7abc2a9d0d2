import type { GroupContext } from '../group-context.ts';
import type { GroupRecord } from '../group-record.ts';
import { type ConsumerGroup, isReconciledTo, memberTombstones } from './consumer-group.ts';
import { type ConsumerMember, hasSameMetadata, hasSameSubscription } from './consumer-member.ts';
import { hasSameAssignment, reconcile } from './current-assignment.ts';
import type { GroupTopic } from './group-topics.ts';
import {
  areEqualSets,
  noPartitions,
  type PartitionSets,
  type TopicIdPartitions,
} from './partition-sets.ts';
import type { AssignedMember } from './server-assignor.ts';

/** A member that joins or sends a heartbeat. */
export interface MemberChange {
  readonly group: ConsumerGroup;
  /** As the group knows it, or a new one. */
  readonly member: ConsumerMember;
  /** With the fields of the request. */
  readonly updated: ConsumerMember;
  readonly owned: readonly TopicIdPartitions[] | null;
}

/** What the last look at the cluster's topics found for a group. Not in the log. */
interface TopicsCheck {
  readonly version: unknown;
  readonly groupEpoch: number;
  readonly regexTopics: string;
}

/**
 * The three steps of KIP-848 after each heartbeat, as records: the group's epoch grows with each change of its
 * subscriptions or topics, an assignor computes the target assignment of that epoch, and the member moves towards it.
 */
export class MemberUpdate {
  readonly #context: GroupContext;
  readonly #checks = new Map<string, TopicsCheck>();

  constructor(context: GroupContext) {
    this.#context = context;
  }

  /** Adds the records of the change. Returns the member after its step. */
  apply(change: MemberChange, records: GroupRecord[]): ConsumerMember {
    const { group, updated, owned } = change;
    const members = membersWith(group, updated);
    const { groupEpoch, topics } = this.#advanceEpoch(change, members, records);
    let target = group.targetOf(updated);
    if (group.assignmentEpoch < groupEpoch) {
      const targets = this.#assign(group, members, topics);
      target = targets.get(updated.memberId) ?? noPartitions;
      records.push(...targetRecords(group, targets, groupEpoch));
    }
    const targetEpoch = Math.max(group.assignmentEpoch, groupEpoch);
    if (isReconciledTo(updated, targetEpoch)) return updated;
    const isOwned = (topicId: string, partition: number) =>
      group.ownerOf(topicId, partition) !== undefined;
    const moved = reconcile(updated, { targetEpoch, target, owned, isOwned });
    if (hasSameAssignment(updated, moved)) return updated;
    const { groupId } = group;
    const { memberId } = moved;
    records.push({ kind: 'current-assignment', groupId, memberId, value: moved });
    return moved;
  }

  /** The records that remove members. The next heartbeat of another member computes the new target assignment. */
  removalOf(group: ConsumerGroup, memberIds: readonly string[]): GroupRecord[] {
    const { groupId } = group;
    const records = memberIds.flatMap((memberId) => [...memberTombstones(groupId, memberId)]);
    const left = [...group.members.values()].filter(
      ({ memberId }) => !memberIds.includes(memberId),
    );
    const topics = this.#topicsOf(left);
    if (!areSameTopics(topics, group.topics)) records.push(topicsRecord(groupId, topics));
    records.push({ kind: 'group-epoch', groupId, value: group.groupEpoch + 1 });
    return records;
  }

  /** The group was deleted. */
  forget(groupId: string): void {
    this.#checks.delete(groupId);
  }

  #advanceEpoch(
    { group, member, updated }: MemberChange,
    members: readonly ConsumerMember[],
    records: GroupRecord[],
  ): { readonly groupEpoch: number; readonly topics: ReadonlyMap<string, GroupTopic> } {
    const { groupId } = group;
    const { memberId } = updated;
    const isNew = !group.members.has(memberId);
    if (isNew || !hasSameMetadata(member, updated)) {
      records.push({ kind: 'member', groupId, memberId, value: updated });
    }
    const isReplacement = updated.instanceId !== null && group.staticMember(updated.instanceId);
    const hasJoined = isNew && !isReplacement;
    const hasChanged = hasJoined || !hasSameSubscription(member, updated);
    const check = this.#checks.get(groupId);
    const { version } = this.#context.config.topics;
    const isChecked =
      check !== undefined && check.version === version && check.groupEpoch <= group.groupEpoch;
    if (!hasChanged && isChecked) return group;
    const topics = this.#topicsOf(members);
    const regexTopics = this.#regexTopicsOf(members);
    const hasNewTopics = !areSameTopics(topics, group.topics);
    if (hasNewTopics) records.push(topicsRecord(groupId, topics));
    const isBumped = hasChanged || hasNewTopics || (check?.regexTopics ?? '') !== regexTopics;
    const groupEpoch = group.groupEpoch + (isBumped ? 1 : 0);
    if (isBumped) records.push({ kind: 'group-epoch', groupId, value: groupEpoch });
    this.#checks.set(groupId, { version, groupEpoch, regexTopics });
    return { groupEpoch, topics };
  }

  #assign(
    group: ConsumerGroup,
    members: readonly ConsumerMember[],
    topics: ReadonlyMap<string, GroupTopic>,
  ): ReadonlyMap<string, PartitionSets> {
    const assignor = this.assignorOf(members);
    const assigned = members.map((member): AssignedMember => {
      const { memberId, instanceId } = member;
      const topicIds = new Set<string>();
      for (const name of this.#subscriptionOf(member)) {
        const topic = topics.get(name);
        if (topic !== undefined) topicIds.add(topic.topicId);
      }
      return { memberId, instanceId, topicIds, assignment: group.targetOf(member) };
    });
    const counts = new Map(
      Array.from(topics.values(), ({ topicId, numPartitions }) => [topicId, numPartitions]),
    );
    return assignor.assign(assigned, counts);
  }

  /** Returns the assignor that most members ask for, or the broker's first one. */
  assignorOf(members: Iterable<ConsumerMember>) {
    const { assignors } = this.#context.config.consumer;
    const votes = new Map<string, number>();
    for (const { serverAssignor } of members) {
      if (serverAssignor !== null) votes.set(serverAssignor, (votes.get(serverAssignor) ?? 0) + 1);
    }
    const [chosen] = [...votes].sort(([, left], [, right]) => right - left);
    const found = assignors.find(({ name }) => name === chosen?.[0]) ?? assignors[0];
    if (found === undefined) throw new RangeError('group.consumer.assignors is empty');
    return found;
  }

  #topicsOf(members: readonly ConsumerMember[]): ReadonlyMap<string, GroupTopic> {
    const found = new Map<string, GroupTopic>();
    for (const member of members) {
      for (const name of this.#subscriptionOf(member)) {
        const topic = this.#context.config.topics.byName(name);
        if (topic !== undefined) found.set(name, topic);
      }
    }
    return found;
  }

  #subscriptionOf({ subscribedTopicNames, subscribedTopicRegex: regex }: ConsumerMember) {
    if (regex === null || regex === '') return subscribedTopicNames;
    return [...subscribedTopicNames, ...this.#context.config.topics.matching(regex)];
  }

  /** The topics of each regular expression. They may change while the topics of the whole group stay the same. */
  #regexTopicsOf(members: readonly ConsumerMember[]): string {
    const regexes = new Set(members.map(({ subscribedTopicRegex }) => subscribedTopicRegex ?? ''));
    regexes.delete('');
    return Array.from(regexes, (regex) => {
      const names = this.#context.config.topics.matching(regex);
      return `${regex}=${names.toSorted().join()}`;
    })
      .sort()
      .join('\n');
  }
}

/** The members after the change. A static member replaces the one with the same instance id. */
function membersWith(group: ConsumerGroup, updated: ConsumerMember): readonly ConsumerMember[] {
  const { instanceId, memberId } = updated;
  const replaced = instanceId === null ? undefined : group.staticMember(instanceId)?.memberId;
  const others = [...group.members.values()].filter(
    (other) => other.memberId !== memberId && other.memberId !== replaced,
  );
  return [...others, updated];
}

function targetRecords(
  group: ConsumerGroup,
  targets: ReadonlyMap<string, PartitionSets>,
  groupEpoch: number,
): readonly GroupRecord[] {
  const { groupId } = group;
  const records: GroupRecord[] = [];
  for (const [memberId, value] of targets) {
    const known = group.targets.get(memberId);
    if (known !== undefined && areEqualSets(known, value)) continue;
    records.push({ kind: 'target-assignment', groupId, memberId, value });
  }
  return [...records, { kind: 'assignment-epoch', groupId, value: groupEpoch }];
}

function topicsRecord(groupId: string, topics: ReadonlyMap<string, GroupTopic>): GroupRecord {
  return { kind: 'subscription-metadata', groupId, value: [...topics.values()] };
}

function areSameTopics(
  left: ReadonlyMap<string, GroupTopic>,
  right: ReadonlyMap<string, GroupTopic>,
): boolean {
  if (left.size !== right.size) return false;
  return [...left].every(([name, { topicId, numPartitions }]) => {
    const other = right.get(name);
    return other?.topicId === topicId && other.numPartitions === numPartitions;
  });
}
