import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { eventually } from '../../testing/eventually.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { fetchMavenJars } from '../../testing/processes/apache-kafka.ts';
import { BrokerProcess } from '../../testing/processes/broker-process.ts';
import { useDefaultJdk } from '../../testing/processes/reference-jdk.ts';
import { projectRoot } from '../../testing/project-root.ts';

useDefaultJdk();

const libs = join(projectRoot, '.cache', 'spring-boot');
const hasCompiler = spawnSync('javac', ['-version']).status === 0;
if (hasCompiler) fetchMavenJars(join('spring', 'pom.xml'), libs);
const reason = hasCompiler && existsSync(libs) ? '' : ' (needs a JDK and Maven)';

const text = (bytes: Uint8Array | null | undefined) => new TextDecoder().decode(bytes ?? undefined);

describe.skipIf(reason !== '')(`Spring Boot with spring-kafka${reason}`, () => {
  let classes: string;
  let broker: BrokerProcess;
  let admin: Admin;
  let application: ChildProcess;
  let output = '';

  beforeAll(async () => {
    classes = mkdtempSync(join(tmpdir(), 'spring-shop-'));
    const classPath = ['-cp', [join(libs, '*'), classes].join(delimiter)];
    const source = join(import.meta.dirname, 'SpringShop.java');
    execFileSync('javac', [...classPath, '-proc:none', '-d', classes, source]);
    broker = await BrokerProcess.start();
    const properties = { 'bootstrap.servers': broker.bootstrap };
    admin = Admin.create(localClientPorts(), properties);
    const producer = new Producer(localClientPorts(), properties);
    const inputs = { orders: ['good', 'flaky', 'poison'], payments: ['first', 'flaky', 'last'] };
    for (const [topic, values] of Object.entries(inputs)) {
      for (const value of values)
        await producer.sendAndWait({ topic, value: new TextEncoder().encode(value) });
    }
    await producer.close();
    const options = ['-Xmx256M', '-XX:TieredStopAtLevel=1', ...classPath];
    application = spawn('java', [...options, 'shop.SpringShop', broker.bootstrap]);
    for (const stream of [application.stdout, application.stderr]) {
      stream?.on('data', (chunk) => {
        output += chunk;
      });
    }
  }, 180_000);

  afterAll(async () => {
    application?.kill('SIGKILL');
    admin?.close();
    await broker?.dispose();
    rmSync(classes, { recursive: true, force: true });
  });

  /** Reads a topic from its start until it has `count` records. Does not create the topic. */
  async function read(topic: string, count: number, isolation = 'read_committed') {
    const consumer = new Consumer(localClientPorts(), {
      'bootstrap.servers': broker.bootstrap,
      'allow.auto.create.topics': 'false',
      'auto.offset.reset': 'earliest',
      'isolation.level': isolation,
    });
    const isRunning = () => expect(application.exitCode, output).toBeNull();
    const exists = async () => {
      isRunning();
      return (await admin.listTopics()).some(({ name }) => name === topic);
    };
    await eventually(exists, (found) => found, 100_000);
    consumer.assign([{ topic, partition: 0 }]);
    const found: { value: string; headers: Record<string, string> }[] = [];
    while (found.length < count) {
      isRunning();
      for (const { value, headers } of (await consumer.poll(200)).flatMap((each) => each.records)) {
        const pairs = headers.map((header) => [header.key, text(header.value)]);
        found.push({ value: text(value), headers: Object.fromEntries(pairs) });
      }
    }
    await consumer.close();
    return found;
  }

  const valuesOf = (records: readonly { value: string }[]) => records.map(({ value }) => value);

  test('a failed record goes through the retry topics to the dead letters', async () => {
    expect(valuesOf(await read('attempts', 7)).toSorted()).toEqual([
      'flaky in orders',
      'flaky in orders-retry-100',
      'good in orders',
      'poison in orders',
      'poison in orders-dlt',
      'poison in orders-retry-100',
      'poison in orders-retry-200',
    ]);
    expect(await read('orders-dlt', 1)).toMatchObject([
      {
        value: 'poison',
        headers: {
          'kafka_original-topic': 'orders',
          'kafka_exception-message': expect.stringContaining('cannot handle poison'),
        },
      },
    ]);
  });

  test('a listener’s transaction commits its records with its offset, or neither', async () => {
    const invoices = (...payments: string[]) => payments.map((each) => `invoice for ${each}`);
    expect(valuesOf(await read('invoices', 3))).toEqual(invoices('first', 'flaky', 'last'));
    expect(valuesOf(await read('invoices', 4, 'read_uncommitted'))).toEqual(
      invoices('first', 'flaky', 'flaky', 'last'),
    );
    await eventually(
      () => new GroupAdmin(admin).offsetsAsCommitted('payments'),
      ([committed]) => committed?.offset === 3,
    );
    const [configs] = await new ConfigAdmin(admin).describe([{ type: 'topic', name: 'invoices' }]);
    expect(configs?.find(({ name }) => name === 'retention.ms')?.value).toBe('86400000');
  });
});
