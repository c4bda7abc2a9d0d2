import { expect, test } from 'vitest';
import { BufferPool } from './buffer-pool.ts';

test('a caller that waits for memory continues when several batches fit', () => {
  const pool = new BufferPool(100_000, 10_000);
  for (let batch = 0; batch < 10; batch++) pool.take(10_000);
  const isWorthResuming = Array.from({ length: 6 }, () => {
    pool.give(10_000);
    return pool.isWorthResuming;
  });
  expect(isWorthResuming).toEqual([false, false, false, true, true, true]);
});

test('with memory for two batches, the caller continues when one of them is free', () => {
  const pool = new BufferPool(20_000, 10_000);
  pool.take(10_000);
  pool.take(10_000);
  expect(pool.isWorthResuming).toBe(false);
  pool.give(10_000);
  expect(pool.isWorthResuming).toBe(true);
});
