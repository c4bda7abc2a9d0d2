import { expect, test } from 'vitest';
import { TerminalMarks } from '../../../shell/interactive/terminal-marks.ts';
import { PerfLines } from './perf-lines.ts';

const result = '100 records sent, 50.0 records/sec (0.05 MB/sec)\r\n';
const tool = 'kafka-producer-perf-test.sh';
const runs = (command) => new TerminalMarks(1).command(command);
const options = '--producer-props acks=1 linger.ms=5 '.repeat(9).trim();

test.each([
  [
    'a command of several lines',
    [runs(`${tool} \\\n  ${options}\n`), result],
    [`${tool} ${options}`],
  ],
  ['a command that is typed ahead', [runs(`${tool} -a`), `${tool} -b\r\n`, result], [`${tool} -a`]],
  [
    'a test in the background',
    [runs(`${tool} -a &`), '\r\n', runs('ls'), result],
    [`${tool} -a &`],
  ],
  ['a script', [runs(`${tool} -a`), result, runs('./b.sh'), result], [`${tool} -a`, './b.sh']],
  ['a traced script', [runs('bash -x b.sh'), `+ ${tool} -b\r\n`, result], [`${tool} -b`]],
])('a result has its own command: %s', (_, output, expected) => {
  const commands = [];
  const lines = new PerfLines((_line, command) => commands.push(command));
  for (const character of output.join('')) lines.read(character);
  expect(commands).toEqual(expected);
});
