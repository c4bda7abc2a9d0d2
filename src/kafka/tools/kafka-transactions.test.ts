import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Admin } from '../client/admin/admin.ts';
import { Producer } from '../client/producer/producer.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { programs } from './programs.ts';
import { ToolMachine } from './testing/tool-run.ts';

const bootstrap = ['--bootstrap-server', 'worker1:9092'];

async function run(machine: ToolMachine, name: string, ...args: readonly string[]) {
  const program = await programs[name]?.();
  if (program === undefined) throw new TypeError(`no program ${name}`);
  const { stdout, stderr, exitCode } = await machine.run(program, args);
  // Timestamps differ from run to run.
  return { exitCode, lines: `${stdout}${stderr}`.replace(/\b17\d{11}\b/g, '<time>').split('\n') };
}

test('the help is that of Kafka 3.8.0', async () => {
  const recorded = readFileSync(
    new URL('./testdata/help/transactions.txt', import.meta.url),
    'utf8',
  );
  const { lines, exitCode } = await run(new ToolMachine(), 'kafka-transactions.sh', '--help');
  expect(lines.join('\n')).toBe(recorded);
  expect(exitCode).toBe(1);
});

test('transactions are listed, described, found hanging and aborted', async () => {
  const cluster = await startTestCluster();
  const machine = new ToolMachine(cluster);
  const tool = (...args: readonly string[]) =>
    run(machine, 'kafka-transactions.sh', ...bootstrap, ...args);
  const admin = Admin.create(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  const topic = { name: 'orders', partitionCount: 1, replicationFactor: 1, configs: {} };
  await cluster.run(admin.createTopic(topic));
  admin.close();

  const perf = await run(
    machine,
    'kafka-producer-perf-test.sh',
    ...['--topic', 'orders', '--num-records', '200', '--record-size', '10', '--throughput', '500'],
    ...['--transactional-id', 'perf', '--transaction-duration-ms', '50'],
    ...['--producer-props', 'bootstrap.servers=worker1:9092'],
  );
  expect(perf.lines[0]).toContain('200 records sent');
  const { log } = cluster.broker.services.replicas.local('orders', 0) ?? {};
  // Virtual time does not advance while the tool sends. So there is one transaction: 200 records
  // and a marker.
  expect(log?.logEndOffset).toBe(201);

  const producer = new Producer(cluster.client('shop'), {
    'bootstrap.servers': cluster.bootstrap,
    'transactional.id': 'shop',
  });
  await cluster.run(producer.initTransactions());
  producer.beginTransaction();
  const value = new TextEncoder().encode('open');
  const { offset } = await cluster.run(producer.sendAndWait({ topic: 'orders', value }));

  const listed = (await tool('list')).lines.map((line) => line.trim().split(/\s+/).join(' '));
  expect(listed.toSorted()).toEqual([
    '',
    'TransactionalId Coordinator ProducerId TransactionState',
    'perf 1 0 CompleteCommit',
    'shop 1 1 Ongoing',
  ]);
  const described = await tool('describe', '--transactional-id', 'shop');
  expect(described.lines[1]).toMatch(/^1\s+shop\s+1\s+0\s+Ongoing\s+60000\s.*orders-0\s*$/);
  const missing = await tool('describe', '--transactional-id', 'nobody');
  expect(missing).toMatchObject({ exitCode: 1 });
  expect(missing.lines[0]).toContain('Failed to describe transaction state of transactional-id');

  const place = ['--topic', 'orders', '--partition', '0'];
  const producers = await tool('describe-producers', ...place);
  const starts = producers.lines.map((line) => line.trim().split(/\s+/).at(-1));
  expect(starts).toContain(`${offset}`);
  expect((await tool('find-hanging', '--topic', 'orders')).lines).toHaveLength(2);
  expect((await tool('find-hanging')).lines[0]).toContain('requires either --topic or --broker-id');
  expect((await tool('abort', ...place, '--start-offset', '7')).lines[0]).toBe(
    'Could not find any open transactions starting at offset 7 on partition orders-0',
  );
  expect(await tool('abort', ...place, '--start-offset', `${offset}`)).toMatchObject({
    exitCode: 0,
  });
  expect(log?.lastStableOffset).toBe(log?.logEndOffset);
  await cluster.run(producer.close());
});
