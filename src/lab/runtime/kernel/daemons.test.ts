import { expect, test } from 'vitest';
import { Daemons } from './daemons.ts';

/** Plays lines such as `start kafka a` and `kill kafka a`. Returns the daemons that `lab start` would start. */
function endedAfter(script) {
  const daemons = new Daemons();
  const running = new Map();
  const isRunning = (pid) => [...running.values()].includes(pid);
  for (const [pid, line] of script.split(', ').entries()) {
    const [action, ...command] = line.split(' ');
    running.set(`${command}`, action === 'start' ? pid : undefined);
    if (action === 'start') daemons.add('worker1', { pid, request: { command } }, isRunning);
  }
  const ended = daemons.of('worker1').filter(({ pid }) => !isRunning(pid));
  return ended.map(({ request }) => request.command.join(' '));
}

test.each([
  ['start zk z, start kafka old, kill kafka old, start kafka new, kill kafka new', ['kafka new']],
  ['start zk z, start /bin/kafka old, kill /bin/kafka old, start kafka new', []],
  ['start zk z, start kafka a, kill zk z, start efak e', ['zk z']],
  ['start zk z, start kafka a, start kafka b, kill kafka a, kill kafka b', ['kafka a', 'kafka b']],
  [
    'start zk z, start kafka a, start kafka b, kill kafka a, kill kafka b, start kafka a',
    ['kafka b'],
  ],
])('after %s, lab start starts %j', (script, expected) => {
  expect(endedAfter(script)).toEqual(expected);
});
