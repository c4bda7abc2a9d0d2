import { completed, settled } from '../indexed-requests.ts';
import type { WholeBlocks } from './block-cache.ts';
import { sizeOf } from './block-store.ts';

const blocks = 'blocks';

/** Opens a store in a database of its own. Browsers have IndexedDB on plain http too. */
export async function openIndexedBlocks(name: string): Promise<WholeBlocks> {
  const opening = indexedDB.open(name, 1);
  opening.onupgradeneeded = () => opening.result.createObjectStore(blocks);
  const database = await settled(opening);
  // As `unlink` on an open file: the deletion waits until this connection ends, also by a crash.
  indexedDB.deleteDatabase(name);
  const change = async (action: (store: IDBObjectStore) => void) => {
    const transaction = database.transaction(blocks, 'readwrite', { durability: 'relaxed' });
    action(transaction.objectStore(blocks));
    transaction.commit();
    await completed(transaction);
  };
  let joined = new Uint8Array(0);
  /** A browser that copies one array allocates once. `put` copies at once, so the array is used again. */
  const join = (chunks: readonly Uint8Array[]) => {
    const sizeBytes = sizeOf(chunks);
    if (joined.length !== sizeBytes) joined = new Uint8Array(sizeBytes);
    let at = 0;
    for (const chunk of chunks) {
      joined.set(chunk, at);
      at += chunk.length;
    }
    return joined;
  };
  return {
    // Not as a Blob: Chromium keeps up to 2 GB of those in memory.
    put: (id, chunks) => change((store) => store.put([join(chunks)], id)),
    remove: (id) => change((store) => store.delete(id)),
    async get(id) {
      const request = database.transaction(blocks).objectStore(blocks).get(id);
      const chunks = await settled<readonly Uint8Array[] | undefined>(request);
      if (chunks === undefined) throw new RangeError(`Block ${id} is missing.`);
      return chunks;
    },
  };
}
