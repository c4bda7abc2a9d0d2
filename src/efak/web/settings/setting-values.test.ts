import { expect, test } from 'vitest';
import { fromUnit, inUnit, mayDeleteRecords } from './setting-values.ts';

test.each(['0', '-1', '1048588', '604800000', '9223372036854775807'])(
  '%s survives the editor',
  (value) => {
    for (const name of ['retention.ms', 'retention.bytes']) {
      const [amount, unit] = inUnit(name, value);
      expect(fromUnit(amount, unit![1])).toBe(value);
    }
  },
);

test.each([
  ['retention.ms', '-1', '1000', true],
  ['retention.ms', '1000', '-1', false],
  ['retention.bytes', '1000', undefined, true],
  ['cleanup.policy', 'delete', 'compact', true],
  ['cleanup.policy', 'compact,delete', 'compact', false],
])('%s from %s to %s may delete records: %s', (name, before, after, expected) => {
  expect(mayDeleteRecords(name, before, after)).toBe(expected);
});
