import { expect, test } from 'vitest';
import { chance } from '../testing/test-seed.ts';
import type { LabReader } from './check.ts';
import { englishWords } from './check-words.ts';
import { programCheckSchema } from './program-check.ts';
import { probeProgram } from './program-probe.ts';
import { type ProbeRecord, reportMark } from './program-stand-in.ts';

const program = programCheckSchema.parse({
  file: '/home/learner/shop/Shop.ts',
  send: [
    { topic: 'orders', value: '{word5}', times: 'n' },
    { topic: 'orders', value: '{word7}', times: 'm' },
  ],
  expect: [
    { topic: 'sold', key: '{word5}', last: '{n}*' },
    { topic: 'sold', key: '{word7}', last: '{m}*' },
  ],
});

/** Probes a program that counts its input and writes each count in this form. */
async function probeCounter(format: (count: number) => string, stderr = '') {
  let sent: readonly ProbeRecord[] = [];
  const lab: Partial<LabReader> = {
    random: chance,
    readFile: async () => '',
    exec: async (_command, { env }) => {
      sent = JSON.parse(env!['PROBE_RECORDS']!);
      const written = sent.map(({ value }, at) => ({
        topic: 'sold',
        key: value,
        value: format(sent.slice(0, at + 1).filter((each) => each.value === value).length),
      }));
      return {
        exitCode: 0,
        stderr,
        stdout: stderr ? '' : reportMark + JSON.stringify({ written }),
      };
    },
  };
  return { ...(await probeProgram({ program }, lab as LabReader, englishWords)), sent };
}

test.each([
  ['the number', (count: number) => `${count}`, true],
  ['a unit after it', (count: number) => `${count} times`, true],
  ['a hundredfold', (count: number) => `${count * 100}`, false],
  ['a constant', () => '5', false],
  ['eight bytes', (count: number) => `Long(${count})`, false],
])('a count with %s', async (_name, format, passed) => {
  expect(await probeCounter(format)).toMatchObject({ passed });
});

test('each probe has new input', async () => {
  const [first, second] = [await probeCounter(String), await probeCounter(String)];
  expect(first.sent).not.toEqual(second.sent);
});

test('a wrong count is shown beside the right one', async () => {
  const { sent, trial, found } = await probeCounter((count) => `${count * 100}`);
  const word = sent[0]?.value;
  const count = sent.filter(({ value }) => value === word).length;
  expect(trial?.expected).toBe(`in sold, the last value of “${word}” is “${count}”`);
  expect(found).toBe(`in sold, the last value of “${word}” is “${count}00”`);
});

test('a program that cannot start is reported with its error', async () => {
  const { found } = await probeCounter(
    String,
    'probe.ts:3\n\nSyntaxError: Unexpected token\n\nNode.js',
  );
  expect(found).toBe('The program has failed in line 3: SyntaxError: Unexpected token');
});

test('an error outside the program names no line', async () => {
  const { found } = await probeCounter(String, 'TypeError: x\n    at /home/learner/other.ts:9:1');
  expect(found).toBe('The program has failed: TypeError: x');
});
