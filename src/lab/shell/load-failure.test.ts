import { beforeEach, expect, test, vi } from 'vitest';
import { VirtualShellHost } from '../testing/virtual-shell-host.ts';
import { commandTable } from './commands/command-table.ts';

beforeEach(() => {
  const offline = () =>
    Promise.reject(new TypeError('Failed to fetch dynamically imported module'));
  const flaky = vi.fn(commandTable.get('tr')).mockImplementationOnce(offline);
  const table = new Map([...commandTable, ['awk', offline], ['tr', flaky]]);
  vi.spyOn(commandTable, 'get').mockImplementation((name) => table.get(name));
});

test('a command whose code cannot be loaded fails alone and says what to do', async () => {
  const host = new VirtualShellHost();
  await host.files.makeDirectory('/home/learner');
  expect(await host.run('awk 1; echo status $?')).toBe(0);
  expect(host.output.join('')).toMatch(/^status 1\d\d\n$/);
  expect(host.errors.join('')).toMatch(/awk: the code .* could not be loaded\. Check the network/);
});

test('a command runs although its code did not load at the first attempt', async () => {
  const host = new VirtualShellHost();
  await host.files.makeDirectory('/home/learner');
  expect(await host.run('echo hello | tr a-z A-Z')).toBe(0);
  expect(host.output.join('')).toBe('HELLO\n');
});
