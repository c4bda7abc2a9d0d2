import { expect, test } from 'vitest';
import { MemoryBlocks } from '../../testing/memory-blocks.ts';
import { BlockCache } from './block-cache.ts';
import { StoredBlocks } from './stored-blocks.ts';

test('where the browser gives less than it has promised, the disk shrinks to the most that has fitted', async () => {
  const store = new MemoryBlocks();
  const blocks = new StoredBlocks(new BlockCache(store, () => {}), 1_000_000);
  const put = (sizeBytes: number) => blocks.put([new Uint8Array(sizeBytes)], sizeBytes);
  await put(300);
  blocks.remove((await put(200))!);
  expect(blocks.capacityBytes).toBe(1_000_000);
  store.quotaBytes = 0;
  expect(await put(100)).toBeUndefined();
  expect(blocks).toMatchObject({ capacityBytes: 500, usedBytes: 300 });
});
