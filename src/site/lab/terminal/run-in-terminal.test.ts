import { expect, test } from 'vitest';
import { runInTerminal } from './run-in-terminal.ts';
import { ShellWatch } from './shell-watch.ts';

test('a command keeps its status when the next one fails in the same piece of output', async () => {
  const shell = new ShellWatch();
  shell.read('A;aid=1');
  const view = {
    shell,
    type: (keys) => shell.onKeys(keys.replaceAll('\n', '\r')),
    markRow: () => ({ line: 0, dispose() {} }),
    textFrom: () => '',
    scrollUpTo() {},
  };
  const terminals = { terminal: () => view, select() {} };
  const { result } = await runInTerminal(terminals, { command: 'true' });
  for (const mark of ['C', 'D;0', 'A', 'C', 'D;127', 'A']) shell.read(`${mark};aid=1`);
  expect((await result).status).toBe(0);
});
