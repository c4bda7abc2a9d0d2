import { expect, test, vi } from 'vitest';
import { MemoryBlocks } from '../../testing/memory-blocks.ts';
import { BlockCache } from './block-cache.ts';

test('a block stays in memory while it is read, and leaves after a quiet period', async () => {
  const store = new MemoryBlocks();
  const timers = [];
  const cache = new BlockCache(store, (_, task) => timers.push(task));
  await cache.put(1, [Uint8Array.of(7)]);
  const get = vi.spyOn(store, 'get');
  const read = () => cache.read(1, 0, new Uint8Array(1));
  await read();
  await read();
  timers.pop()();
  await read();
  expect(get).toHaveBeenCalledTimes(1);
  while (0 < timers.length) timers.pop()();
  await read();
  expect(get).toHaveBeenCalledTimes(2);
});
