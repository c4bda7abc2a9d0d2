import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { findJavaClient, type JavaClient } from '../../../testing/processes/java-client.ts';
import { JavaMembers } from '../../coordinator/testing/java-members.ts';
import { type EmbeddedKafka, startKafka } from '../../embedded/start-kafka.ts';

const found = findJavaClient({ fetch: false });
const java: JavaClient | undefined = 'reason' in found ? undefined : found;
if ('reason' in found) {
  process.stderr.write(`skipped: Java consumers with group.protocol=consumer (${found.reason})\n`);
}

let kafka: EmbeddedKafka;
const partitions = 12;

beforeAll(async () => {
  if (java === undefined) return;
  kafka = await startKafka({
    topics: [{ name: 'orders', partitions }],
    properties: {
      'group.coordinator.rebalance.protocols': 'classic,consumer',
      'group.consumer.migration.policy': 'bidirectional',
    },
  });
});

afterAll(() => kafka?.stop());

describe.skipIf(java === undefined)('the Java consumer 4.4 with group.protocol=consumer', () => {
  test('members join and leave, and no partition has two owners', async () => {
    const client = new Kafka({ brokers: [kafka.bootstrapServers], logLevel: logLevel.NOTHING });
    const producer = client.producer();
    await producer.connect();
    const messages = Array.from({ length: 600 }, (_, i) => ({ key: `${i}`, value: `${i}` }));
    await producer.send({ topic: 'orders', messages });
    await producer.disconnect();

    const group = { bootstrap: kafka.bootstrapServers, topic: 'orders', groupId: 'modern' };
    const members = new JavaMembers(java as JavaClient, group);
    members.command('join consumer');
    await members.untilShared([12]);
    await members.until((lines) => lines.includes('consumed 600'));
    for (let i = 0; i < 3; i += 1) members.command('join consumer');
    await members.untilShared([3, 3, 3, 3]);
    members.command('leave 1');
    await members.untilShared([4, 4, 4]);
    await members.kill();
  });
});
