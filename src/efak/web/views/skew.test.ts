import { expect, test } from 'vitest';
import { skewPercent } from './skew.ts';

test.each([
  ['even', [1, 2, 3], 0],
  ['as even as it can be', [1, 1, 2, 3], 0],
  ['one broker with twice its share', [1, 1, 1, 1, 2, 3], 100],
  ['nothing', [], 0],
] as const)('the skew of %s', (_, owners, percent) => {
  expect(skewPercent(owners, new Set([1, 2, 3]))).toBe(percent);
});
