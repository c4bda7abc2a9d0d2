import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startBrokerUnderTest } from '../../kafka/testing/clients/broker-under-test.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import type { BrokerProcess } from '../../testing/processes/broker-process.ts';
import { decodeCommitMetadata, encodeCommitMetadata } from '../tasks/commit-metadata.ts';
import type { ApplicationName } from './applications.ts';
import {
  findKafkaStreams,
  ourEngine,
  type StreamsEngine,
  StreamsProcess,
  untilProcessed,
} from './streams-process.ts';

const found = findKafkaStreams();
const java = 'reason' in found ? undefined : found;
if ('reason' in found) process.stderr.write(`skipped: Kafka Streams (${found.reason})\n`);

const text = (value: string) => new TextEncoder().encode(value);
const inputTopics = ['input', 'other'];
let broker: BrokerProcess;
let properties: { readonly 'bootstrap.servers': string };

beforeAll(async () => {
  if (java === undefined) return;
  broker = await startBrokerUnderTest({ 'group.initial.rebalance.delay.ms': '0' });
  properties = { 'bootstrap.servers': broker.bootstrap };
  const admin = Admin.create(localClientPorts(), properties);
  for (const name of [...inputTopics, 'output']) {
    await admin.createTopic({ name, partitionCount: 1, replicationFactor: 1, configs: {} });
  }
  admin.close();
  await writeInput();
});

afterAll(() => broker?.dispose());

/** Two minutes of lines, some of them late, and one long after that closes the windows. */
async function writeInput(): Promise<void> {
  const words = ['kafka', 'streams', 'größe', 'topic'];
  const producer = new Producer(localClientPorts(), properties);
  const startMs = 1_700_000_000_000;
  for (let i = 0; i < 400; i++) {
    const lateMs = i % 7 === 0 ? 8000 : 0;
    const timestamp = i === 399 ? startMs + 600_000 : startMs + 300 * i - lateMs;
    const key = text(`k${i % 5}`);
    const value = text(`${words[i % 4]} ${words[(i * i) % 3]}`);
    producer.send({ topic: 'input', key, value, timestamp });
    // Never the same time in both topics: a join's order would be undefined.
    producer.send({ topic: 'other', key, value, timestamp: timestamp + 1 });
  }
  await producer.close();
}

/** Runs an application over the whole input. Returns the records that it has written, and its commits. */
async function outputOf(engine: StreamsEngine, application: ApplicationName): Promise<string[]> {
  const start = await outputEnd();
  const applicationId = `${application}-${engine.name.split(' ').length}`;
  const instance = new StreamsProcess(engine, application, {
    ...properties,
    'application.id': applicationId,
    'statestore.cache.max.bytes': '0',
    'commit.interval.ms': '100',
    '__emit.interval.ms.kstreams.windowed.aggregation__': '0',
    // Both engines keep their stores on disk.
    'default.dsl.store': 'rocksDB',
  });
  await instance.running();
  const topics = application === 'join' ? inputTopics : ['input'];
  await untilProcessed(broker.bootstrap, applicationId, topics);
  await instance.stop();
  return [...(await readOutput(start)), ...(await commitsOf(applicationId))];
}

async function commitsOf(applicationId: string): Promise<string[]> {
  const admin = Admin.create(localClientPorts(), properties);
  const offsets = await new GroupAdmin(admin).offsets(applicationId);
  admin.close();
  // Java ignores the operators' progress, which only our engine commits.
  const known = (metadata: string | null) =>
    encodeCommitMetadata({ ...decodeCommitMetadata(metadata ?? ''), progresses: new Map() });
  return offsets.map(({ offset, metadata }) => `committed ${offset} ${known(metadata)}`).sort();
}

async function outputEnd(): Promise<number> {
  const admin = Admin.create(localClientPorts(), properties);
  const [end] = await admin.listOffsets([{ topic: 'output', partition: 0, timestamp: -1 }]);
  admin.close();
  return end?.offset ?? 0;
}

async function readOutput(start: number): Promise<string[]> {
  const end = await outputEnd();
  const consumer = new Consumer(localClientPorts(), properties);
  const partition = { topic: 'output', partition: 0 };
  consumer.assign([partition]);
  consumer.seek(partition, start);
  const lines: string[] = [];
  while ((consumer.position(partition) ?? 0) < end) {
    for (const { records } of await consumer.poll(1000)) {
      for (const { key, value, timestamp } of records) {
        const [shownKey, shownValue] = [key, value].map((bytes) =>
          Buffer.from(bytes ?? []).toString('hex'),
        );
        lines.push(`${shownKey} ${shownValue} ${timestamp}`);
      }
    }
  }
  await consumer.close();
  return lines;
}

describe.skipIf(java === undefined)('the same output as Java Kafka Streams 3.8.0', () => {
  test.each(['word-count', 'windowed-count', 'join', 'suppress', 'final-count'] as const)(
    '%s',
    async (application) => {
      const theirs = await outputOf(java as StreamsEngine, application);
      expect(theirs.length).toBeGreaterThan(20);
      expect(await outputOf(ourEngine, application)).toEqual(theirs);
    },
  );
});
