import type { WholeBlocks } from '../runtime/disk/block-cache.ts';

/** A stand-in for a browser's storage: it responds in a later turn, and has a quota that it does not tell. */
export class MemoryBlocks implements WholeBlocks {
  readonly blocks = new Map<number, readonly Uint8Array[]>();
  quotaBytes = Number.POSITIVE_INFINITY;
  /** Decides how long an operation takes, and may reject to make it fail. */
  onPut: () => Promise<unknown> = nextTurn;

  async put(id: number, chunks: readonly Uint8Array[]): Promise<void> {
    const copy = chunks.map((chunk) => chunk.slice());
    await this.onPut();
    const bytes = [...this.blocks.values(), copy]
      .flat()
      .reduce((sum, { length }) => sum + length, 0);
    if (this.quotaBytes < bytes) throw new DOMException('', 'QuotaExceededError');
    this.blocks.set(id, copy);
  }

  async get(id: number): Promise<readonly Uint8Array[]> {
    await nextTurn();
    const copy = this.blocks.get(id)?.map((chunk) => chunk.slice());
    return copy ?? Promise.reject(new DOMException('', 'NotFoundError'));
  }

  async remove(id: number): Promise<void> {
    this.blocks.delete(id);
  }
}

export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
