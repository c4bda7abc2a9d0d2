import type { TopicPartition } from '../../../kafka/client/connection/topic-partition.ts';

/** Returns the address of the record browser with this record at the top, unfolded. */
export function recordAddress(
  alias: string,
  { topic, partition, offset }: TopicPartition & { readonly offset: number },
): string {
  return `/${alias}/topics/${encodeURIComponent(topic)}/records?partition=${partition}&from=offset&offset=${offset}`;
}
