import { expect, test } from 'vitest';
import { withNumbersOf } from './findings.ts';

test.each([
  ['retention.ms=-1', '-1'],
  ['producerId: -1', '-1'],
  ['-2.5', '-2.5'],
  ['orders-1', '1'],
])('the number in %s is %s', (line, number) => {
  expect(withNumbersOf(line, '{1}')).toBe(number);
});
