import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { parseProperties } from '../../base/properties.ts';
import { readEditedLines, writeSettings } from './efak-settings.ts';

const home = mkdtempSync(join(tmpdir(), 'efak-'));
const path = join(home, 'system-config.properties');
beforeEach(() => rmSync(path, { force: true }));
afterAll(() => rmSync(home, { recursive: true }));
const text = () => readFileSync(path, 'utf8');

function start(...flagged: string[]) {
  const edited = readEditedLines(path, flagged)!;
  const notes = writeSettings(path, { defaults: ['port=1'], edited, flagged }).join();
  return { notes, settings: parseProperties(text()) };
}

test('added and changed lines stay, and a flag lasts for one start', () => {
  start('host=all', 'name=订单');
  const edited = `top=1\n${text().replace('port=1', 'port=2')}# 工资\nhidden=a,\\\n  b`;
  writeFileSync(path, `\ufeff${edited.replaceAll('\n', '\r\n')}`);
  expect(start().settings).toEqual({ top: '1', port: '2', hidden: 'a,b' });
  const before = text();
  start();
  expect(text()).toBe(before);
  expect(before).toContain('# 工资');
});

test('a flag overrides a line with a warning, and does not erase it', () => {
  start();
  appendFileSync(path, 'hidden=a');
  expect(start('hidden=b')).toMatchObject({
    settings: { hidden: 'b' },
    notes: expect.stringContaining('overrides your line for hidden'),
  });
  start('hidden=a');
  expect(start().settings.hidden).toBe('a');
});

test('a file of 0.7.0 keeps its added lines, but not its flags', () => {
  const lines =
    `efak.zk.cluster.alias=cluster1 cluster1.efak.bootstrap.servers=a:1 efak.webui.port=9
    efak.webui.host=all efak.url=jdbc:sqlite:db/ke.db set=1 hidden=a`.replace(/\s+/g, '\n');
  writeFileSync(path, `# Written by \`brokerlab efak\` at each start.\n${lines}`);
  expect(start('set=1').notes).toContain('Your own lines set hidden.');
  expect(start().settings).toEqual({ port: '1', hidden: 'a' });
});

test('a line that PowerShell has appended stops the start, and the file stays as it is', () => {
  start();
  appendFileSync(path, 'cluster1.efak.blacklist.topics=payroll\r\n', 'utf16le');
  const before = text();
  expect(() => start()).toThrow(/system-config.properties, line \d+: .*UTF-16/);
  expect(text()).toBe(before);
});

test('a file that is saved as UTF-16 keeps its added lines', () => {
  start('host=all');
  writeFileSync(path, `\ufeff${text()}hidden=工资\r\n`, 'utf16le');
  expect(start().settings).toEqual({ port: '1', hidden: '工资' });
});
