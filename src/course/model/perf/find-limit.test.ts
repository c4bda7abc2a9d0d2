import { expect, test } from 'vitest';
import { startCheckedLab } from '../../../lab/testing/checked-lab.ts';
import { findLimit } from './find-limit.ts';
import { commandLine } from './run-recording.ts';

test.each([
  ['--producer.config p.properties', 'worker2:9092'],
  ['--producer.config p.properties --producer-props bootstrap.servers=app:9092', 'app:9092'],
])('the search for a run with %s asks %s for the topic', async (options, servers) => {
  const commands = [];
  const exec = async (command) => {
    commands.push(command);
    const stdout = command === 'cat -- p.properties' ? 'bootstrap.servers = worker2:9092\n' : '';
    return { exitCode: 0, stdout, stderr: '' };
  };
  const run = { command: `kafka-producer-perf-test.sh --topic t ${options}`, recordsPerSecond: 6 };
  await findLimit({ run, exec, onStep: () => false });
  expect(commands.at(-1)).toBe(
    `kafka-topics.sh --bootstrap-server ${servers} --command-config p.properties --describe --topic t`,
  );
});

const plain = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const login = `sasl.jaas.config=${plain} username="ann" password="it's 100%\\\\";`;
const protocol = ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=PLAIN'];

test.each([
  ['alone', ['--producer-props', 'bootstrap.servers=worker1:9094', ...protocol, login]],
  ['over that of the file', ['--producer.config', 'p.properties', `--producer-props=${login}`]],
])('the search uses a login in --producer-props %s', async (_name, options) => {
  const { run: shell } = await startCheckedLab();
  const write = (lines) => commandLine(['printf', '%s\\n', ...lines]);
  const settings = [
    'listeners=PLAINTEXT://:9092,CONTROLLER://:9093,SASL_PLAINTEXT://:9094',
    'advertised.listeners=PLAINTEXT://worker1:9092,SASL_PLAINTEXT://worker1:9094',
    'sasl.enabled.mechanisms=PLAIN',
    `listener.name.sasl_plaintext.plain.sasl.jaas.config=${plain} user_ann="it's 100%\\\\\\\\";`,
  ];
  const wrongLogin = `sasl.jaas.config=${plain} username="bob" password="wrong";`;
  await shell(`kafka-server-stop.sh; while jps | grep -q Kafka; do sleep 1; done
    ${write(settings)} >> server.properties
    ${write(['bootstrap.servers=worker1:9094', ...protocol, wrongLogin])} > p.properties
    kafka-server-start.sh -daemon server.properties
    kafka-topics.sh --bootstrap-server worker1:9092 --create --topic t`);
  const command = ['kafka-producer-perf-test.sh', '--topic', 't', ...options];
  const filesBefore = await shell('ls /tmp');
  let output = '';
  const exec = async (line) => {
    const stdout = await shell(line);
    output += stdout;
    return { exitCode: 0, stdout, stderr: '' };
  };
  const run = { command: commandLine(command), process: { command }, recordsPerSecond: 6 };
  await findLimit({ run, scratchTopic: 'scratch', exec, onStep: () => false });
  expect(output).toContain('PartitionCount: 1');
  expect(await shell('ls /tmp')).toBe(filesBefore);
});

test('on a class’s cluster, the scratch topic has the learner’s prefix', async () => {
  const commands = [];
  const exec = async (command) => {
    commands.push(command);
    return { exitCode: command.includes('--create') ? 1 : 0, stdout: '', stderr: 'enough' };
  };
  const command =
    'kafka-producer-perf-test.sh --topic class-a --producer-props bootstrap.servers=classroom:9092';
  const prefixAt = (servers) => (servers === 'classroom:9092' ? 'ada-' : '');
  const search = { run: { command, recordsPerSecond: 6 }, scratchTopic: 'scratch', exec, prefixAt };
  await expect(findLimit({ ...search, onStep: () => true })).rejects.toThrow('enough');
  expect(commands.at(-1)).toContain('--create --topic ada-scratch');
});
