import { expect, test } from 'vitest';
import { jsonTreeOf } from './json-tree.ts';

test('JSON keeps its numbers, and brackets inside strings are text', () => {
  expect(jsonTreeOf('{"id": 9007199254740993, "a:[": ["\\"}", {}, 1.50]}')).toEqual({
    token: '{',
    children: [
      { name: '"id"', token: '9007199254740993' },
      {
        name: '"a:["',
        token: '[',
        children: [{ token: '"\\"}"' }, { token: '{}' }, { token: '1.50' }],
      },
    ],
  });
});

test.each(['order 1', '42', '{"cut": "he'])('%s is not a tree', (text) => {
  expect(jsonTreeOf(text)).toBeUndefined();
});
