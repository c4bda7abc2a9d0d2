import { expect, test } from 'vitest';
import { killInstances } from './kill-instances.ts';

test('an application with exactly_once_v2 counts each word once, although its instances are killed', async () => {
  const report = await killInstances({ kills: 2, guarantee: 'exactly_once_v2' });
  expect(report).toMatchObject({ duplicates: 0, finding: undefined });
  expect(report.words).toBeGreaterThan(50);
  expect(report.promotedStores).toBeGreaterThan(0);
}, 400_000);
