import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ItemStorage } from '../../testing/browser/item-storage.ts';
import { readAllDrafts, setAside } from './drafts.ts';
import { dropEarlierVersions, EarlierVersions } from './earlier-versions.ts';

beforeEach(() => void vi.stubGlobal('localStorage', new ItemStorage()));
afterEach(() => vi.unstubAllGlobals());

const file = 'file:worker1:/a.ts';

test('a file keeps its last five different texts, but no empty or huge one', () => {
  const versions = new EarlierVersions('1/one', file);
  for (const [at, text] of [...'abcdefc', '', 'x'.repeat(40_000)].entries())
    versions.add({ replacedAtMs: at + 1, text });
  expect(versions.all.map(({ text }) => text).join('')).toBe('cfedb');
});

test('a reset deletes the earlier versions of its lesson, and no other displaced text', () => {
  new EarlierVersions('1/one', file).add({ replacedAtMs: 1, text: 'first' });
  new EarlierVersions('1/two', file).add({ replacedAtMs: 1, text: 'second' });
  setAside('1/one', file, 'theirs');
  dropEarlierVersions('1/one');
  expect(Object.values(readAllDrafts('aside')).sort()).toEqual(['second', 'theirs']);
});
