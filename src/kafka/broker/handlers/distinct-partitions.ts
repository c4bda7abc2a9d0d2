/**
 * Merges topics that occur more than once in a request. If a partition occurs twice, the last entry wins, as in Kafka.
 */
export function distinctPartitions<
  P extends { readonly partitionIndex: number },
  T extends { readonly name: string; readonly partitions: readonly P[] },
>(topics: readonly (T & { readonly partitions: readonly P[] })[]): readonly T[] {
  const merged = new Map<string, { topic: T; partitions: Map<number, P> }>();
  for (const topic of topics) {
    const known = merged.get(topic.name) ?? { topic, partitions: new Map<number, P>() };
    for (const partition of topic.partitions) {
      known.partitions.set(partition.partitionIndex, partition);
    }
    merged.set(topic.name, known);
  }
  return Array.from(merged.values(), ({ topic, partitions }) => ({
    ...topic,
    partitions: [...partitions.values()],
  }));
}
