import { expect, test } from 'vitest';
import { withValues } from '../../../course/model/check-texts.ts';
import { codedWords, decoded } from './coded-words.ts';

test('one finding is put into each language, with its nested phrases and the program’s own text', () => {
  const en = { last: '{1} ends with {2}', none: 'no value' };
  const zh = { last: '{2} 是 {1} 的结尾', none: '空值' };
  const coded = codedWords(en);
  const found = `${withValues(coded.last, ['$& {2}', coded.none])}!`;
  expect([decoded(found, en), decoded(found, zh)]).toEqual([
    '$& {2} ends with no value!',
    '空值 是 $& {2} 的结尾!',
  ]);
});
