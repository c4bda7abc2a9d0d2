import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { roster } from './roster.ts';

test.each([
  ['a repeated number', '0023001,Bo'],
  ['no name', '0023002,'],
  ['a rounded number', '2.024E+11,Bo'],
])('a row with %s fails the command, so that a script loses nobody', async (_, row) => {
  const directory = mkdtempSync(join(tmpdir(), 'roster-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'class.csv');
  writeFileSync(path, `ID number,Name\n0023001,Ada\n${row}\n`);
  const args = { operands: [path], has: () => false, number: () => undefined };
  await expect(roster.run(args)).rejects.toThrow(/row 3/i);
});
