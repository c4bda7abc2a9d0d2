import type { TopicPartition } from '../../kafka/client/connection/topic-partition.ts';

/** The names of deleted topics are dropped when there are this many names. */
const namesMax = 200_000;

const namesByTopic = new Map<string, string[]>();
let nameCount = 0;

/**
 * Returns the same text as `formatTopicPartition`, and the same string each time. A round looks each
 * name up in several maps, and V8 would copy and hash a new string for each of them.
 */
export function partitionName({ topic, partition }: TopicPartition): string {
  const known = namesByTopic.get(topic)?.[partition];
  if (known !== undefined) return known;
  if (namesMax <= nameCount) {
    namesByTopic.clear();
    nameCount = 0;
  }
  const names = namesByTopic.get(topic) ?? [];
  namesByTopic.set(topic, names);
  nameCount += 1;
  names[partition] = `${topic}-${partition}`;
  return names[partition];
}
