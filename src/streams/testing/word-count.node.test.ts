import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startBrokerUnderTest } from '../../kafka/testing/clients/broker-under-test.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import type { BrokerProcess } from '../../testing/processes/broker-process.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { Serdes } from '../records/serdes.ts';

const project = join(projectRoot, 'sandboxes', 'wordcount');
let broker: BrokerProcess;
let application: ChildProcess;
let output = '';

beforeAll(async () => {
  broker = await startBrokerUnderTest({ 'group.initial.rebalance.delay.ms': '0' });
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': broker.bootstrap });
  for (const name of ['inputTopic', 'outputTopic']) {
    await admin.createTopic({ name, partitionCount: 1, replicationFactor: 1, configs: {} });
  }
  admin.close();
  application = spawn('npm', ['start'], {
    cwd: project,
    env: { ...process.env, BOOTSTRAP_SERVERS: broker.bootstrap },
    // A separate process group, so that Ctrl-C reaches npm and the program, as in a terminal.
    detached: true,
  });
  for (const stream of [application.stdout, application.stderr]) {
    stream?.on('data', (chunk) => {
      output += chunk;
    });
  }
});
afterAll(async () => {
  if (application?.exitCode === null && application.signalCode === null) signalGroup('SIGKILL');
  await broker?.dispose();
});

function signalGroup(signal: NodeJS.Signals): void {
  if (application.pid !== undefined) process.kill(-application.pid, signal);
}

describe('sandboxes/wordcount with `npm start`', () => {
  test('prints its topology and counts what is produced', async () => {
    const properties = { 'bootstrap.servers': broker.bootstrap };
    const producer = new Producer(localClientPorts(), properties);
    const value = new TextEncoder().encode('Hello Kafka, hello streams');
    await producer.sendAndWait({ topic: 'inputTopic', value });
    await producer.close();
    const consumer = new Consumer(localClientPorts(), properties);
    consumer.assign([{ topic: 'outputTopic', partition: 0 }]);
    consumer.seekTo('earliest');
    const counts: string[] = [];
    while (counts.length < 4) {
      for (const { records } of await consumer.poll(30_000)) {
        for (const { key, value: count } of records) {
          const word = Serdes.String().deserializer().deserialize('', key);
          counts.push(`${word} ${Serdes.Long().deserializer().deserialize('', count)}`);
        }
      }
    }
    await consumer.close();
    expect(counts).toEqual(['hello 1', 'kafka 1', 'hello 2', 'streams 1']);
    expect(output).toContain('Sub-topology: 1\n    Source: KSTREAM-SOURCE-0000000007');
  });

  test('ends with Ctrl-C', async () => {
    const ended = new Promise((resolve) => application.once('exit', resolve));
    signalGroup('SIGINT');
    await ended;
    expect(output).not.toMatch(/ERROR|Exception/);
  });
});
