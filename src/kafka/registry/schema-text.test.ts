import { expect, test } from 'vitest';
import { compactSchema } from './schema-text.ts';

test('comments are dropped, except inside strings', () => {
  const file = '\uFEFF/* "版权\r\n */\r\n{"type": "int", // 元\r\n "doc": "http://a/* \\" */"}';
  expect(compactSchema(file)).toBe('{"type":"int","doc":"http://a/* \\" */"}');
});

test.for(['/* ', '\\"'])('a long run of unclosed %s is refused', (opening) => {
  expect(() => compactSchema(`"int" ${opening.repeat(80_000)}`)).toThrow('not JSON');
});
