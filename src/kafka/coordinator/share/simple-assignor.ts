import type { ShareAssignment, SharedTopic } from './share-group.ts';

type Subscriptions = ReadonlyMap<string, { readonly subscribedTopicNames: readonly string[] }>;

/**
 * Returns a member's partitions. Each subscriber of a topic gets at least one partition, and all partitions of the topic
 * get the same number of members. Simplified: Kafka's `SimpleAssignor` also tries to keep earlier assignments.
 */
export function assignmentOf(
  memberId: string,
  members: Subscriptions,
  topics: readonly SharedTopic[],
): ShareAssignment {
  const memberIds = [...members.keys()].sort();
  // The turns continue across topics, so that the first member does not get every spare partition.
  let turn = 0;
  return topics.flatMap(({ topicId, topicName, partitions }) => {
    const subscribers = memberIds.filter((id) =>
      members.get(id)?.subscribedTopicNames.includes(topicName),
    );
    const membersPerPartition = Math.ceil(subscribers.length / partitions.length);
    const own: number[] = [];
    for (const partition of partitions) {
      for (let seat = 0; seat < membersPerPartition; seat++) {
        if (subscribers[turn++ % subscribers.length] === memberId) own.push(partition);
      }
    }
    return own.length === 0 ? [] : [{ topicId, partitions: own }];
  });
}
