import { expect, test } from 'vitest';
import { report } from '../simulation.ts';
import { simulateCompaction } from './simulate-compaction.ts';

test.for(Array.from({ length: 10 }, (_, seed) => ({ seed, nodes: 1 })))(
  'seed $seed: compaction keeps the newest record of each key',
  async (options) => {
    const result = await simulateCompaction(options);
    expect(result.finding, report(result)).toBeUndefined();
    expect(result.counts['removed']).toBeGreaterThan(30);
  },
);
