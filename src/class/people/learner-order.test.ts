import { expect, test } from 'vitest';
import { sortedLearners } from './learner-order.ts';

const sorted = (names: string[], lang: string) =>
  sortedLearners(
    names.map((name) => ({ name, number: '' })),
    'name',
    lang,
  ).map(({ name }) => name);

test('learners are sorted by family name, however the roster writes it', () => {
  const names = ['Zoe Abara', 'Kim Moss', 'Kim Moss 2', 'Quill, Ada', 'Ann van Dyke', 'Adam Young'];
  expect(sorted(names.toReversed(), 'en')).toEqual(names);
  expect(sorted(['张三', '王伟', '李娜'], 'zh')).toEqual(['李娜', '王伟', '张三']);
});
