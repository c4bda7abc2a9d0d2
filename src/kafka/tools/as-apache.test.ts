import { expect, test } from 'vitest';
import type { Program } from '../../base/program.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { kafkaConfigs } from './kafka-configs.ts';
import { kafkaConsoleConsumer } from './kafka-console-consumer.ts';
import { kafkaConsoleProducer } from './kafka-console-producer.ts';
import { kafkaConsumerGroups } from './kafka-consumer-groups.ts';
import { kafkaGetOffsets } from './kafka-get-offsets.ts';
import { kafkaTopics } from './kafka-topics.ts';
import { ToolMachine } from './testing/tool-run.ts';

async function start(properties: Record<string, string> = {}) {
  const cluster = await startTestCluster({ properties });
  const run = (tool: Program, args: string, stdin = '') =>
    new ToolMachine(cluster).run(tool, `--bootstrap-server worker1:9092 ${args}`.split(' '), {
      stdin,
    });
  return { cluster, run };
}

test('a group is described if the broker lists ConsumerGroupDescribe but refuses it', async () => {
  const { cluster, run } = await start({
    'group.coordinator.rebalance.protocols': 'classic,consumer',
  });
  await run(kafkaConsoleProducer, '--topic t', 'a\n');
  await run(kafkaConsoleConsumer, '--topic t --group g --from-beginning --max-messages 1');
  cluster.broker.intercept(69, () => ({ groups: [{ groupId: 'g', errorCode: 35 }] }));
  expect((await run(kafkaConsumerGroups, '--describe --group g')).stdout).toMatch(
    /^g +t +0 +1 +1 /m,
  );
});

test('a comma after the last header is ignored', async () => {
  const { run } = await start();
  await run(
    kafkaConsoleProducer,
    '--topic t --property parse.headers=true --property parse.key=true',
    'h1:v1,\tk\tv\n',
  );
  const read = await run(
    kafkaConsoleConsumer,
    '--topic t --from-beginning --max-messages 1 --property print.headers=true',
  );
  expect(read.stdout).toBe('h1:v1\tv\n');
});

test('offsets are listed in the order of their partitions as text', async () => {
  const { run } = await start({ 'num.partitions': '12' });
  await run(kafkaConsoleProducer, '--topic orders', 'a\n');
  const { stdout } = await run(kafkaGetOffsets, '--topic o.*+');
  expect(stdout.match(/(?<=orders:)\d+/g)?.join(' ')).toBe('0 1 10 11 2 3 4 5 6 7 8 9');
});

test('an unknown partitioner is refused', async () => {
  const { run } = await start();
  expect(
    await run(kafkaConsoleProducer, '--topic t --producer-property partitioner.class=no.such.P'),
  ).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('Class no.such.P could not be found.'),
  });
});

test("quotas are listed in the order of Java's hash map", async () => {
  const { run } = await start();
  const quotas =
    'producer_byte_rate=1,consumer_byte_rate=2,request_percentage=3,controller_mutation_rate=4';
  await run(kafkaConfigs, `--alter --user u --client c --add-config ${quotas}`);
  expect((await run(kafkaConfigs, '--describe --user u --client c')).stdout).toBe(
    "Quota configs for user-principal 'u', client-id 'c' are producer_byte_rate=1.0, consumer_byte_rate=2.0, controller_mutation_rate=4.0, request_percentage=3.0\n",
  );
});

test('a topic that is described by its id has no eligible leader replicas', async () => {
  const { run } = await start();
  await run(kafkaTopics, '--create --topic t');
  const byName = (await run(kafkaTopics, '--describe --topic t')).stdout;
  expect(byName).toContain('Elr: \tLastKnownElr: \n');
  const byId = await run(
    kafkaTopics,
    `--describe --topic-id ${/TopicId: (\S+)/.exec(byName)?.[1]}`,
  );
  expect(byId.stdout).toContain('Elr: N/A\tLastKnownElr: N/A\n');
});

test('kafka-topics.sh refuses --delete-config', async () => {
  const { run } = await start();
  const { stderr } = await run(kafkaTopics, '--alter --topic t --partitions 2 --delete-config x');
  expect(stderr).toMatch(
    /^Option "\[delete-config]" can't be used with option "\[bootstrap-server]"/,
  );
});

test('the members of a missing group have a header', async () => {
  const { run } = await start();
  expect((await run(kafkaConsumerGroups, '--describe --group g --members')).stdout).toMatch(
    /does not exist\.\n\nGROUP +CONSUMER-ID +HOST +CLIENT-ID +#PARTITIONS +\n$/,
  );
});

test('a user without credentials is described without an error', async () => {
  const { run } = await start();
  expect(await run(kafkaConfigs, '--describe --user u')).toEqual({
    stdout: '',
    stderr: '',
    exitCode: 0,
  });
});

test('kafka-configs.sh works through a controller', async () => {
  const { cluster } = await start();
  const run = (args: string) =>
    new ToolMachine(cluster).run(
      kafkaConfigs,
      `--bootstrap-controller worker1:9093 --broker 1 ${args}`.split(' '),
    );
  expect((await run('--alter --add-config log.retention.ms=5')).stderr).toBe('');
  expect((await run('--describe')).stdout).toContain('  log.retention.ms=5 sensitive=false');
});

test('log levels are dynamic configs, and the tool checks the names of the loggers', async () => {
  const { cluster, run } = await start();
  const configs = [{ name: 'root', value: 'WARN', configSource: 6 }];
  cluster.broker.intercept(32, () => ({
    results: [{ resourceType: 8, resourceName: '1', configs }],
  }));
  expect((await run(kafkaConfigs, '--describe --broker-logger 1')).stdout).toBe(
    'Dynamic configs for broker-logger 1 are:\n  root=WARN sensitive=false synonyms={}\n',
  );
  expect((await run(kafkaConfigs, '--alter --broker-logger 1 --add-config no=INFO')).stderr).toBe(
    'Invalid broker logger(s): no\n',
  );
});
