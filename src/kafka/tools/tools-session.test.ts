import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startTestCluster, type TestCluster } from '../testing/cluster.ts';
import { programs } from './programs.ts';
import { formatCommand, readRecordedSession } from './testing/recorded-session.ts';
import { ToolMachine } from './testing/tool-run.ts';

// The output of the tools of Apache Kafka 3.8.0 on the broker's own machine, recorded by
// `scripts/recordings/record-tools.ts`.
const testdata = new URL('./testdata/', import.meta.url);
const recording = readFileSync(new URL('session-3.8.0.txt', testdata), 'utf8');
const files: Record<string, string> = JSON.parse(
  readFileSync(new URL('session-files.json', testdata), 'utf8'),
);

let cluster: TestCluster;
let machine: ToolMachine;

beforeAll(async () => {
  cluster = await startTestCluster({
    hosts: { 1: 'localhost' },
    properties: { 'advertised.listeners': 'PLAINTEXT://localhost:9092' },
  });
  machine = new ToolMachine(cluster);
  for (const [name, text] of Object.entries(files)) {
    const file = machine.files.create(`/${name}`);
    file.write(0, [new TextEncoder().encode(text)]);
    await file.close();
  }
});

afterAll(() => cluster.stop());

test.each(readRecordedSession(recording))('$line', async ({ line, name, args, stdin, output }) => {
  // A Java tool takes about a second, so each command sees later timestamps and group states than
  // the previous one.
  await cluster.scheduler.advance(1_000);
  const program = await programs[name]?.();
  if (program === undefined) throw new TypeError(`no program ${name}`);
  const result = await machine.run(program, args, { stdin, host: 'localhost' });
  const [first = '', ...printed] = formatCommand(line, result).trimEnd().split('\n');
  expect(first).toBe(`$ ${line}`);
  expect(printed.join('\n')).toBe(output);
});
