import { Kafka, logLevel } from 'kafkajs';
import { eventually } from '../eventually.ts';
import type { LoggedRecord } from './acknowledgements.ts';

/** Reads all records of a topic without transactions. The records of each partition are in order. */
export async function readLog(bootstrap: string, topic: string): Promise<LoggedRecord[]> {
  const admin = clientOf(bootstrap).admin();
  await admin.connect();
  const offsets = await admin.fetchTopicOffsets(topic);
  await admin.disconnect();
  const expected = offsets.reduce((sum, { low, high }) => sum + Number(high) - Number(low), 0);
  return readUntil(bootstrap, topic, (log) => expected <= log.length);
}

/** Reads a topic from its start, without records of aborted transactions, until `isComplete`. */
export async function readUntil(
  bootstrap: string,
  topic: string,
  isComplete: (log: readonly LoggedRecord[]) => boolean,
): Promise<LoggedRecord[]> {
  const log: LoggedRecord[] = [];
  const consumer = clientOf(bootstrap).consumer({ groupId: 'judge', maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachBatch: ({ batch }) => {
      for (const message of batch.messages) {
        log.push({ partition: batch.partition, value: message.value?.toString() ?? '' });
      }
      return Promise.resolve();
    },
  });
  try {
    await eventually(
      () => log.length,
      () => isComplete(log),
      120_000,
    );
  } finally {
    await consumer.disconnect();
  }
  return log;
}

function clientOf(bootstrap: string): Kafka {
  return new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.NOTHING });
}
