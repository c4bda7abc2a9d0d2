export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Formats a partition like Kafka's TopicPartition. */
export function formatTopicPartition({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Groups partitions by topic, as most requests need them. Topics keep the order of their first partition. */
export function groupByTopic<P extends TopicPartition>(
  partitions: Iterable<P>,
): readonly { readonly topic: string; readonly partitions: readonly P[] }[] {
  const topics = new Map<string, P[]>();
  for (const each of partitions) {
    const own = topics.get(each.topic);
    if (own === undefined) topics.set(each.topic, [each]);
    else own.push(each);
  }
  return [...topics].map(([topic, own]) => ({ topic, partitions: own }));
}

export function withoutPartitions(
  partitions: readonly TopicPartition[],
  removed: readonly TopicPartition[],
): readonly TopicPartition[] {
  const names = new Set(removed.map(formatTopicPartition));
  return partitions.filter((partition) => !names.has(formatTopicPartition(partition)));
}
