import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startShareCluster } from '../broker/testing/share/share-cluster.ts';
import { withoutStartOffsets } from '../broker/testing/share/share-setup.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { programs } from './programs.ts';
import { formatCommand, readRecordedSession } from './testing/recorded-session.ts';
import { ToolMachine } from './testing/tool-run.ts';

async function replay(machine: ToolMachine, recording: string): Promise<string> {
  let session = '';
  for (const { line, name, args, stdin } of readRecordedSession(recording)) {
    const program = await programs[name]!();
    session += formatCommand(line, await machine.run(program, args, { stdin, host: 'localhost' }));
  }
  return session;
}

test('the tools for share groups print what those of Apache Kafka 4.4.0 printed', async () => {
  const recording = readFileSync(
    new URL('testdata/share-session-4.4.0.txt', import.meta.url),
    'utf8',
  );
  const cluster = await startShareCluster({
    hosts: { 1: 'localhost' },
    properties: { 'advertised.listeners': 'PLAINTEXT://localhost:9092' },
  });
  expect(withoutStartOffsets(await replay(new ToolMachine(cluster), recording))).toBe(recording);
});

test('share groups are off until the feature is enabled, and after it is disabled', async () => {
  const machine = new ToolMachine(await startTestCluster());
  const run = (tool: string, args: string) =>
    replay(machine, `$ kafka-${tool}.sh --bootstrap-server worker1:9092 ${args}`);
  const consume = () => run('console-share-consumer', '--topic jobs --timeout-ms 3000');
  const advice = 'upgrade --feature share.version=1';
  expect(await consume()).toContain(advice);
  expect(await run('configs', '--describe --entity-type groups')).toContain(advice);
  expect(await run('features', 'describe')).not.toContain('share');
  expect(await run('features', 'upgrade --feature share.version=2')).toContain(
    'only supports versions 0-1',
  );
  await run('features', advice);
  expect(await consume()).toContain('TimeoutException');
  expect(await run('share-groups', '--list')).toContain('\nconsole-share-consumer\n');
  await run('features', 'disable --feature share.version');
  expect(await consume()).toContain(advice);
});
