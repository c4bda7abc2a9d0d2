import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fillOnce } from './fill-once.ts';

function cache() {
  const root = mkdtempSync(join(tmpdir(), 'fill-once-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return { root, libs: join(root, 'libs') };
}

test('two downloads that overlap leave one whole directory', () => {
  const { root, libs } = cache();
  const reason = fillOnce(libs, (first) => {
    writeFileSync(join(first, 'first.jar'), '');
    expect(existsSync(libs)).toBe(false);
    fillOnce(libs, (second) => void writeFileSync(join(second, 'second.jar'), ''));
    expect(readdirSync(first)).toEqual(['first.jar']);
    return undefined;
  });
  expect(reason).toBeUndefined();
  expect(readdirSync(root, { recursive: true })).toEqual(['libs', join('libs', 'second.jar')]);
});

test('a failed download returns its reason and leaves nothing', () => {
  const { root, libs } = cache();
  const reason = fillOnce(libs, (partial) => {
    writeFileSync(join(partial, 'half.jar'), '');
    return 'offline';
  });
  expect(reason).toBe('offline');
  expect(readdirSync(root)).toEqual([]);
});
