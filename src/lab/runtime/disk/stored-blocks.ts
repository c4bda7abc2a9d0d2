import { FileError } from '../../../base/file-system.ts';
import { type BlockStore, ballastId, type Chunks } from './block-store.ts';

export interface Block {
  readonly id: number;
  readonly sizeBytes: number;
}

/** Stored first and removed when the browser refuses a block. That leaves room to save the learner's work. */
const ballastBytes = 16_777_216;

/** Counts the blocks in a store, and learns how many fit. Many browsers do not tell their quota. */
export class StoredBlocks {
  readonly #store: BlockStore;
  #capacityBytes: number;
  #usedBytes = 0;
  #peakBytes = 0;
  #lastId = ballastId;

  constructor(store: BlockStore, capacityBytes: number) {
    this.#store = store;
    this.#capacityBytes = capacityBytes;
  }

  get capacityBytes(): number {
    return this.#capacityBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Returns undefined if the store refuses the block. */
  async put(chunks: Chunks, sizeBytes: number): Promise<Block | undefined> {
    if (this.#lastId === ballastId) this.#store.put(ballastId, ballastChunks()).catch(ignore);
    this.#lastId += 1;
    const id = this.#lastId;
    try {
      await this.#store.put(id, chunks);
    } catch {
      this.#store.remove(id).catch(ignore);
      this.stopGrowing();
      return undefined;
    }
    this.#usedBytes += sizeBytes;
    this.#peakBytes = Math.max(this.#peakBytes, this.#usedBytes);
    return { id, sizeBytes };
  }

  /** Called when the browser's storage is full. Gives up the ballast. */
  stopGrowing(): void {
    if (this.#lastId === ballastId) return;
    // A browser frees the space of removed blocks late, so what has fitted once will fit again.
    this.#capacityBytes = Math.min(this.#capacityBytes, this.#peakBytes);
    this.#store.remove(ballastId).catch(ignore);
  }

  /** Fills `target` from an offset in a block. Rejects with FileError EIO if the browser has lost the block. */
  read(block: Block, offset: number, target: Uint8Array): Promise<void> {
    return this.#store.read(block.id, offset, target).catch((cause: unknown) => {
      throw new FileError('EIO', '', 'Input/output error', { cause });
    });
  }

  readAhead(block: Block): void {
    this.#store.readAhead?.(block.id);
  }

  /** Reads that have begun still get the block. */
  remove(block: Block): void {
    this.#usedBytes -= block.sizeBytes;
    this.#store.remove(block.id).catch(ignore);
  }
}

/** Random bytes, because browsers compress what they store. */
function ballastChunks(): Chunks {
  const chunkBytes = 65_536;
  const length = ballastBytes / chunkBytes;
  return Array.from({ length }, () => crypto.getRandomValues(new Uint8Array(chunkBytes)));
}

function ignore(): void {}
