import type { DiskSpace } from '../host-calls.ts';
import { storageAnswer } from '../storage-answer.ts';
import { BlockCache } from './block-cache.ts';
import type { BlockStore } from './block-store.ts';
import { openIndexedBlocks } from './indexed-blocks.ts';
import type { DiskPlan } from './lab-disk.ts';
import { OpfsFiles } from './opfs-files.ts';
import { SlottedBlocks } from './slotted-blocks.ts';

/** File content in memory, beside a store. */
const cacheBytes = 150_994_944;

/** Plans a disk on the best storage that this worker has: the private file system, IndexedDB or memory. */
export async function openBrowserDisk(name: string, space: DiskSpace): Promise<DiskPlan> {
  const blocks = await storageAnswer(openStore(name).catch(() => undefined));
  if (blocks === undefined) return { memoryBytes: space.memoryBytes };
  return { memoryBytes: cacheBytes, store: { blocks, capacityBytes: space.storeBytes } };
}

async function openStore(name: string): Promise<BlockStore | undefined> {
  try {
    const files = await OpfsFiles.open(name);
    return (await files.isMemory()) ? undefined : new SlottedBlocks(files);
  } catch {
    return new BlockCache(await openIndexedBlocks(name), (ms, task) => setTimeout(task, ms));
  }
}
