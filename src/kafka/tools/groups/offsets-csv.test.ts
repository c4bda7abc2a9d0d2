import { expect, test } from 'vitest';
import { parseOffsetLines } from './offsets-csv.ts';

test.each([',', ';', '\t'])('a plan that a spreadsheet saved with %j is read', (gap) => {
  const text = '"a,b;c"|orders|0|12|\r\n|||\r\norders|1|5\r\n'.replaceAll('|', gap);
  expect(parseOffsetLines(text)).toEqual([
    { group: 'a,b;c', topic: 'orders', partition: 0, offset: 12 },
    { group: undefined, topic: 'orders', partition: 1, offset: 5 },
  ]);
});

test.each(['orders;0;1,200', 'orders,0,1.2E+06', 'orders,,5'])('%s is refused', (line) => {
  expect(() => parseOffsetLines(line)).toThrow('Line 1 of the reset plan');
});
