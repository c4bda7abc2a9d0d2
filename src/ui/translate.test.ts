import { expect, test } from 'vitest';
import { fill, matchLanguage, named, textsByName, textsIn, textsWith } from './translate.ts';

test.each([
  ['zh-CN', 'zh'],
  ['ZH_tw', 'zh'],
  ['de-DE,de;q=0.9, zh;q=0.8,en;q=0.7', 'zh'],
  ['pt-br', 'pt-BR'],
  ['fr', undefined],
  ['', undefined],
])('a reader who wishes "%s" gets %s', (wishes, language) => {
  expect(matchLanguage(wishes, ['en', 'zh', 'pt-BR'])).toBe(language);
});

test('a language without texts gets the English ones', () => {
  const catalogue = { en: 'Run', zh: '运行' };
  expect(['zh-CN', 'de', 'constructor'].map((tag) => textsIn(catalogue, tag))).toEqual([
    '运行',
    'Run',
    'Run',
  ]);
});

test('a value is never read as a template', () => {
  expect(fill('{name} has {count}', { name: '{count} $&', count: 0 })).toBe('{count} $& has 0');
});

test('a course replaces single texts by name, and keeps the others', () => {
  const en = { title: 'Search', states: { empty: 'No results' }, days: ['Mon', 'Tue'] };
  const search = named('search', { en });
  expect(textsByName(search)).toEqual({
    'search.title': 'Search',
    'search.states.empty': 'No results',
    'search.days.0': 'Mon',
    'search.days.1': 'Tue',
  });
  const own = { 'search.states.empty': 'Keine Treffer', 'search.days.1': 'Di', title: 'Titel' };
  expect(textsWith(search, 'de', own)).toEqual({
    title: 'Search',
    states: { empty: 'Keine Treffer' },
    days: ['Mon', 'Di'],
  });
});
