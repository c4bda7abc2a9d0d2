import { expect, test } from 'vitest';
import { compareRuns, runBefore } from './compare-runs.ts';

function compareLast(...rows) {
  const runs = rows.map(([props, recordsPerSecond, state]) => {
    const command = `perf --num-record 5 --producer-props ${props}`;
    return { kind: 'producer', command, recordsPerSecond, state };
  });
  return compareRuns(runBefore(runs.at(-1), runs), runs.at(-1), runs);
}

test('a run is compared with the previous one of this lab', () => {
  expect(
    compareLast(['acks=1', 100], ['acks=0', 7, 'pasted'], ['acks=all linger.ms=5', 50]),
  ).toEqual({
    changes: [
      { name: 'acks', from: '1', to: 'all' },
      { name: 'linger.ms', from: undefined, to: '5' },
    ],
    difference: -0.5,
    isWithinSpread: false,
    isUnconfirmed: true,
  });
});

test.each([
  ['less than repeats differ', true, ['a=1', 110], ['a=1', 100], ['a=2', 105]],
  ['more than repeats differ', false, ['a=1', 110], ['a=1', 100], ['a=2', 120]],
  ['without repeats', false, ['a=1', 100], ['a=2', 100]],
  ['in the first repeat', false, ['a=1', 100], ['a=1', 120]],
  ['after a stopped repeat', false, ['a=1', 80, 'stopped'], ['a=1', 100], ['a=2', 105]],
  ['after a change to the cluster', false, ['a=1', 900], ['a=1', 100], ['a=2', 130]],
])('a difference %s is within the spread: %s', (_, expected, ...rows) => {
  expect(compareLast(...rows).isWithinSpread).toBe(expected);
});
