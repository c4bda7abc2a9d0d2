import { type TopicImage, topicByName } from '../../controller/image/metadata-image.ts';
import { topicNameProblem } from '../../controller/topics/topic-name.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import { isInternalTopic } from '../../protocol/internal-topics.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type DescribeTopicPartitionsRequest,
  describeTopicPartitionsRequest,
  describeTopicPartitionsResponse,
} from '../../protocol/schemas/75-describe-topic-partitions.ts';
import { ZERO_UUID } from '../../protocol/uuid.ts';
import { hasValidCursor } from '../metadata/asked-topics.ts';
import { authorizedOperations } from '../metadata/authorized-operations.ts';
import { brokerNode } from '../metadata/metadata-lookup.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * DescribeTopicPartitions (75), v0
 *
 * Returns topics with their partitions, in pages (KIP-966). A page has at most `responsePartitionLimit` partitions and
 * a cursor for the next request.
 */
export const describeTopicPartitionsRoute = route({
  request: describeTopicPartitionsRequest,
  response: describeTopicPartitionsResponse,
  handle: handleDescribeTopicPartitions,
});

type Response = MessageInput<typeof describeTopicPartitionsResponse>;
type TopicResponse = NonNullable<Response['topics']>[number];

function handleDescribeTopicPartitions(
  context: RequestContext,
  request: DescribeTopicPartitionsRequest,
): Response {
  const { image } = context.node.controller;
  const { cursor } = request;
  const all = request.topics.length === 0;
  if (!hasValidCursor(request)) {
    const errorCode = errorCodeOf('INVALID_REQUEST');
    return { topics: request.topics.map(({ name }) => ({ errorCode, name })) };
  }
  const names = all ? [...image.topics.byName.keys()] : request.topics.map(({ name }) => name);
  const limit = context.node.config.number('max.request.partition.size.limit');
  let left = Math.max(1, Math.min(request.responsePartitionLimit, limit));
  const topics: TopicResponse[] = [];
  for (const name of [...new Set(names)].sort()) {
    if (cursor !== null && name < cursor.topicName) continue;
    if (left === 0) return { topics, nextCursor: { topicName: name, partitionIndex: 0 } };
    const topic = topicByName(image, name);
    if (topic === undefined) {
      topics.push(unknownTopic(name));
      continue;
    }
    const first = name === cursor?.topicName ? cursor.partitionIndex : 0;
    const end = Math.min(topic.partitions.length, first + left);
    topics.push(describe(context, topic, first, end));
    left -= Math.max(0, end - first);
    if (end < topic.partitions.length) {
      return { topics, nextCursor: { topicName: name, partitionIndex: end } };
    }
  }
  return { topics, nextCursor: null };
}

function unknownTopic(name: string): TopicResponse {
  const isValid = topicNameProblem(name) === undefined;
  return {
    errorCode: errorCodeOf(isValid ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION'),
    name,
    topicId: ZERO_UUID,
    topicAuthorizedOperations: authorizedOperations.topic,
  };
}

function describe(
  { node, client }: RequestContext,
  topic: TopicImage,
  first: number,
  end: number,
): TopicResponse {
  const { image } = node.controller;
  const isAlive = (id: number) => brokerNode(image, id, client.listenerName) !== undefined;
  return {
    errorCode: 0,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    topicAuthorizedOperations: authorizedOperations.topic,
    partitions: topic.partitions.slice(first, end).map((partition, index) => {
      const hasLeader = isAlive(partition.leader);
      return {
        errorCode: errorCodeOf(hasLeader ? 'NONE' : 'LEADER_NOT_AVAILABLE'),
        partitionIndex: first + index,
        leaderId: hasLeader ? partition.leader : -1,
        leaderEpoch: partition.leaderEpoch,
        replicaNodes: partition.replicas,
        isrNodes: partition.isr,
        eligibleLeaderReplicas: partition.eligibleLeaderReplicas,
        lastKnownElr: partition.lastKnownElr,
        offlineReplicas: partition.replicas.filter((id) => !isAlive(id)),
      };
    }),
  };
}
