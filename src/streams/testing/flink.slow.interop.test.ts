import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { BrokerProcess } from '../../testing/processes/broker-process.ts';
import { useDefaultJdk } from '../../testing/processes/reference-jdk.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { Serdes } from '../records/serdes.ts';

useDefaultJdk();

const hasMaven = spawnSync('mvn', ['-version']).status === 0;
if (!hasMaven) process.stderr.write('skipped: Flink (there is no Maven here)\n');

const lines = ['Hello Kafka, hello Flink!', ' 你好，世界 你好 Café', '', 'to be or not to be'];
const wordCount = 14;

/** Runs a sandbox's WordCount on a broker of its own. Returns all records that it writes, sorted. */
async function countsOf(sandbox: string, [program, ...args]: readonly string[]): Promise<string[]> {
  const broker = await BrokerProcess.start(undefined, { 'group.initial.rebalance.delay.ms': '0' });
  onTestFinished(() => broker.dispose());
  const properties = { 'bootstrap.servers': broker.bootstrap };
  const admin = Admin.create(localClientPorts(), properties);
  for (const name of ['inputTopic', 'outputTopic'])
    await admin.createTopic({ name, partitionCount: 2, replicationFactor: 1, configs: {} });
  admin.close();
  const producer = new Producer(localClientPorts(), properties);
  for (const [index, line] of lines.entries())
    producer.send({
      topic: 'inputTopic',
      partition: index % 2,
      value: new TextEncoder().encode(line),
    });
  await producer.close();

  const child = spawn(program!, args, {
    cwd: join(projectRoot, 'sandboxes', sandbox),
    env: { ...process.env, BOOTSTRAP_SERVERS: broker.bootstrap },
    // A process group of its own, because Maven and npm start the program as their child.
    detached: true,
  });
  onTestFinished(() => {
    if (child.exitCode === null) process.kill(-child.pid!, 'SIGKILL');
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      output += chunk;
    });
  }

  const consumer = new Consumer(localClientPorts(), properties);
  onTestFinished(() => consumer.close());
  consumer.assign(await consumer.partitionsFor('outputTopic'));
  consumer.seekTo('earliest');
  const [word, count] = [Serdes.String().deserializer(), Serdes.Long().deserializer()];
  const counts: string[] = [];
  while (counts.length < wordCount) {
    expect(child.exitCode, output).toBeNull();
    for (const { topic, partition, records } of await consumer.poll(500)) {
      for (const { key, value } of records)
        counts.push(
          `${word.deserialize(topic, key)} ${count.deserialize(topic, value)} in ${partition}`,
        );
    }
  }
  return counts.sort();
}

test.skipIf(!hasMaven)(
  'the Flink job writes the same counts as our WordCount',
  async () => {
    const [flink, ours] = await Promise.all([
      countsOf('flink-wordcount', ['mvn', '-q', '-B', 'compile', 'exec:exec']),
      countsOf('wordcount', ['npm', 'start']),
    ]);
    expect(flink).toEqual(ours);
    expect(flink.map((line) => line.split(' in ')[0])).toEqual(
      expect.arrayContaining(['hello 2', '你好 2', 'café 1']),
    );
  },
  600_000,
);
