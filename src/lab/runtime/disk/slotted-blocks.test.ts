import { expect, test } from 'vitest';
import { MemorySlotFiles } from '../../testing/memory-slot-files.ts';
import { SlottedBlocks } from './slotted-blocks.ts';
import { StoredBlocks } from './stored-blocks.ts';

const mebibyte = 2 ** 20;
/** Does not divide a file's size, so some blocks lie in two files. */
const blockBytes = 3 * mebibyte;

/** Fills a storage of 150 MiB. The bytes of each block are its position in `stored`. */
async function fullStorage() {
  const files = new MemorySlotFiles();
  files.quotaBytes = 150 * mebibyte;
  const blocks = new StoredBlocks(new SlottedBlocks(files), 2 ** 30);
  const put = (byte) => blocks.put([new Uint8Array(blockBytes).fill(byte)], blockBytes);
  const holds = async (block, byte) => {
    const bytes = Buffer.alloc(blockBytes - 5);
    await blocks.read(block, 5, bytes);
    return bytes.equals(Buffer.alloc(bytes.length, byte));
  };
  const stored = [];
  for (let block = await put(0); block; block = await put(stored.length)) stored.push(block);
  return { files, blocks, stored, put, holds };
}

test('a full storage keeps its blocks, and gets the room of the ballast back', async () => {
  const { files, stored, holds } = await fullStorage();
  expect(stored).toHaveLength(42);
  for (const [byte, block] of stored.entries()) expect(await holds(block, byte)).toBe(true);
  expect(files.usedBytes).toBe(128 * mebibyte);
});

test('when one of two interleaved topics is deleted, as much fits again', async () => {
  const { blocks, stored, put, holds } = await fullStorage();
  const kept = stored.filter((_, at) => at % 2 === 0);
  const lastRead = holds(stored[1], 1);
  for (const block of stored) if (!kept.includes(block)) blocks.remove(block);
  const added = await Promise.all(kept.map((_, at) => put(100 + at)));
  expect(await lastRead).toBe(true);
  for (const [at, block] of kept.entries()) expect(await holds(block, 2 * at)).toBe(true);
  for (const [at, block] of added.entries()) expect(await holds(block, 100 + at)).toBe(true);
});

test('a file goes back to the browser with its last block', async () => {
  const { files, blocks, stored } = await fullStorage();
  for (const block of stored.slice(0, 22)) blocks.remove(block);
  await expect.poll(() => files.usedBytes).toBe(64 * mebibyte);
  for (const block of stored.slice(22)) blocks.remove(block);
  await expect.poll(() => files.usedBytes).toBe(0);
});
