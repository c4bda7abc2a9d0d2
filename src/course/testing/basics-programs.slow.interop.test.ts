import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, globSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { findApacheKafka } from '../../testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../testing/processes/broker-process.ts';
import { projectRoot } from '../../testing/project-root.ts';

// The kafkajs programs of the first lessons run unchanged on Node, against Apache Kafka, and show what the lessons say.

const kafka = findApacheKafka({ fetch: false });
const patiently = { timeout: 60_000 };
let home: string;
let broker: BrokerProcess;

/** Starts a program. `output()` returns what it has printed so far. */
function start(name, { args = [], input = '', edit = (text) => text } = {}) {
  const source = edit(readFileSync(join(home, `${name}.ts`), 'utf8'));
  const env = { ...process.env, HOME: home, BOOTSTRAP_SERVERS: broker.bootstrap };
  const flags = ['--input-type=module-typescript', '-e', source, name, ...args];
  const child = spawn(process.execPath, flags, { cwd: home, env });
  onTestFinished(() => void child.kill('SIGKILL'));
  let printed = '';
  child.stdout.on('data', (data) => (printed += data));
  child.stdin.end(input);
  return { child, output: () => printed, ended: once(child, 'close').then(() => printed) };
}

async function createTopics(partitionCount, ...names) {
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': broker.bootstrap });
  for (const name of names) {
    await admin.createTopic({
      name,
      partitionCount,
      replicationFactor: 1,
      configs: { 'retention.ms': '-1' },
    });
  }
  admin.close();
}

describe.skipIf('reason' in kafka)('on Apache Kafka', () => {
  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'basics-programs-'));
    symlinkSync(join(projectRoot, 'node_modules'), join(home, 'node_modules'));
    for (const path of globSync(join(projectRoot, 'lessons/00-start/*/_files/**/*.ts'))) {
      copyFileSync(path, join(home, basename(path)));
    }
    broker = await BrokerProcess.start(apacheKafkaLauncher(kafka), {
      'group.initial.rebalance.delay.ms': '0',
      'offsets.topic.num.partitions': '1',
    });
  });
  afterAll(async () => {
    await broker?.dispose();
    rmSync(home, { recursive: true, force: true });
  });

  test('records without a key scatter, and two cooks share them', async () => {
    await createTopics(3, 'orders');
    const sent = await start('Orders').ended;
    expect(new Set(sent.match(/(?<=^A \w+: partition )\d/gm)).size).toBe(3);
    const ann = start('Cook', { args: ['ann'] });
    await expect.poll(() => ann.output().match(/cooks/g)?.length, patiently).toBe(12);
    const bob = start('Cook', { args: ['bob'] });
    await expect.poll(bob.output, patiently).toMatch(/bob has partitions \[\d(,\d)?\]/);
  });

  test('a commit before the work loses the payment of the crash', async () => {
    await createTopics(1, 'payments');
    await start('Payments').ended;
    await start('Payer', { args: ['first', 'p7'] }).ended;
    await start('Payer', { args: ['first'] }).ended;
    const ledger = readFileSync(join(home, 'first.txt'), 'utf8');
    expect(ledger.split('\n').join(' ')).toBe('p1 p2 p3 p4 p5 p6 p8 p9 p10 ');
  });

  test('a poison record stops the orders behind it', async () => {
    await createTopics(1, 'poisoned', 'poisoned-invoiced');
    const input = '{"id":1}\n{id:2\n{"id":3}\n';
    const sender = start('Sender', { input, edit: (text) => text.replace('payments', 'poisoned') });
    expect((await sender.ended).match(/acknowledged/g)).toHaveLength(3);
    for (const invoices of [['invoice 1'], null]) {
      const worker = start('Worker', { edit: (text) => text.replaceAll('orders', 'poisoned') });
      await expect.poll(worker.output, patiently).toContain('Crash: KafkaJSNonRetriableError');
      expect(worker.output().match(/^invoice .*/gm)).toEqual(invoices);
      expect(worker.child.exitCode).toBeNull();
      worker.child.kill();
      await worker.ended;
    }
  });

  test.for(['Visits', 'Prices', 'Clicks'])('%s writes its records and ends', async (name) => {
    await createTopics(1, name.toLowerCase());
    const program = start(name);
    await program.ended;
    expect(program.child.exitCode).toBe(0);
  });
});
