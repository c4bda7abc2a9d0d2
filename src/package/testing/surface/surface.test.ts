import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { offered, parts, promised } from './surface.ts';

test.for(Object.keys(parts))('no entry of promised/%s.txt has vanished', async (part) => {
  const today = await offered(part);
  expect(promised(part)).not.toEqual([]);
  expect(promised(part).filter((entry) => !today.has(entry))).toEqual([]);
});

test.for([
  ['export function f(a: string | number, b = 1) {} export const g = 1;', false],
  ['export function f(a: string, b: number) {}', true],
  ['export function f(a: number) {}', true],
  ['export function g(a: string) {}', true],
] as const)('`%s` breaks f(string): %s', async ([after, isBreak]) => {
  const before = 'export function f(a: string) {}';
  expect(await breaks('signatures', 'src/package/bin/streams.ts', before, after)).toBe(isBreak);
});

test.for([
  ['{steps: {b: {}}, formerSteps: {a: b}}', false],
  ['steps: {b: {}}', true],
] as const)('`%s` loses step a: %s', async ([after, isBreak]) => {
  expect(await breaks('lessons', 'lessons/x/y/lab.yaml', 'steps: {a: {}}', after)).toBe(isBreak);
});

async function breaks(part: string, path: string, before: string, after: string) {
  const root = mkdtempSync(join(tmpdir(), 'surface-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), before);
  const old = await offered(part, root);
  writeFileSync(join(root, path), after);
  return !old.isSubsetOf(await offered(part, root));
}
