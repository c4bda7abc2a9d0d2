import { specialTimestamps } from '../../kafka/client/admin/admin.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';

export type TopicRecord = DecodedRecord & { readonly partition: number };

/** Returns all records of a topic, by partition. */
export async function readTopic(
  ports: ClientPorts,
  client: Readonly<Record<string, string>>,
  topic: string,
): Promise<readonly TopicRecord[]> {
  const consumer = new Consumer(ports, {
    ...client,
    'auto.offset.reset': 'earliest',
    'allow.auto.create.topics': 'false',
  });
  try {
    const partitions = await consumer.partitionsFor(topic);
    const timestamp = specialTimestamps.latest;
    const ends = await consumer.offsetsForTimes(partitions.map((each) => ({ ...each, timestamp })));
    consumer.assign(partitions);
    const polled = [];
    while (ends.some((end) => (consumer.position(end) ?? 0) < end.offset))
      polled.push(...(await consumer.poll(100)));
    return polled
      .toSorted((a, b) => a.partition - b.partition)
      .flatMap(({ partition, records }) => records.map((record) => ({ ...record, partition })));
  } finally {
    await consumer.close();
  }
}
