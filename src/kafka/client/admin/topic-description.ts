import { errorNameOf } from '../../protocol/error-codes.ts';
import type { DescribeTopicPartitionsResponse } from '../../protocol/schemas/75-describe-topic-partitions.ts';
import { describeTopicPartitionsCall } from '../connection/api-calls.ts';
import type { TopicInfo } from '../connection/client-metadata.ts';
import type { ClusterClient } from '../connection/cluster-client.ts';
import { throwIfErrorAt } from './response-errors.ts';

export interface PartitionDescription {
  readonly partition: number;
  /** -1 if there is no leader. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** Undefined if the broker does not report it (KIP-966). */
  readonly eligibleLeaderReplicas: readonly number[] | undefined;
  readonly lastKnownElr: readonly number[] | undefined;
}

export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly isInternal: boolean;
  readonly partitions: readonly PartitionDescription[];
}

type DescribedTopic = DescribeTopicPartitionsResponse['topics'][number];

/** Converts a topic from either API's response. `earlier` holds the partitions of previous pages. */
export function toDescription(
  topic: DescribedTopic | TopicInfo,
  earlier: TopicDescription | undefined,
): TopicDescription {
  const own = topic.partitions.map((partition) =>
    'partitionIndex' in partition
      ? {
          partition: partition.partitionIndex,
          leader: partition.leaderId,
          replicas: partition.replicaNodes,
          isr: partition.isrNodes,
          eligibleLeaderReplicas: partition.eligibleLeaderReplicas ?? [],
          lastKnownElr: partition.lastKnownElr ?? [],
        }
      : { ...partition, eligibleLeaderReplicas: undefined, lastKnownElr: undefined },
  );
  const partitions = [...(earlier?.partitions ?? []), ...own];
  partitions.sort((a, b) => a.partition - b.partition);
  const { name, topicId, isInternal } = topic;
  return { name: name ?? '', topicId, isInternal, partitions };
}

/** Describes the topics page by page (KIP-966). Leaves out topics that do not exist. */
export async function describePages(
  client: ClusterClient,
  names: readonly string[],
  responsePartitionLimit: number,
): Promise<readonly TopicDescription[]> {
  const topics = names.toSorted().map((name) => ({ name }));
  const described = new Map<string, TopicDescription>();
  let cursor: { topicName: string; partitionIndex: number } | null = null;
  do {
    const response: DescribeTopicPartitionsResponse = await client.sendToAny(
      describeTopicPartitionsCall,
      {
        topics,
        responsePartitionLimit,
        cursor,
      },
    );
    for (const topic of response.topics) {
      if (errorNameOf(topic.errorCode) === 'UNKNOWN_TOPIC_OR_PARTITION') continue;
      throwIfErrorAt(`topic ${topic.name}`, topic.errorCode);
      const description = toDescription(topic, described.get(topic.name ?? ''));
      described.set(description.name, description);
    }
    cursor = response.nextCursor;
  } while (cursor !== null);
  return [...described.values()];
}
