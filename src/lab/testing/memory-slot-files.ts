import type { SlotFiles } from '../runtime/disk/slotted-blocks.ts';
import { nextTurn } from './memory-blocks.ts';

/** A stand-in for the origin private file system. A file counts towards the quota with its whole size. */
export class MemorySlotFiles implements SlotFiles {
  readonly files = new Map<string, Uint8Array>();
  quotaBytes = Number.POSITIVE_INFINITY;

  get usedBytes(): number {
    return [...this.files.values()].reduce((sum, { length }) => sum + length, 0);
  }

  async create(name: string, sizeBytes: number): Promise<void> {
    await nextTurn();
    this.#checkQuota(sizeBytes);
    this.files.set(name, new Uint8Array(sizeBytes));
  }

  /** Fails like a full disk under a sparse file once the quota is below the usage. */
  async write(name: string, at: number, bytes: Uint8Array): Promise<void> {
    this.#checkQuota(0);
    this.#file(name).set(bytes, at);
  }

  async read(name: string, at: number, target: Uint8Array): Promise<void> {
    await nextTurn();
    target.set(this.#file(name).subarray(at, at + target.length));
  }

  async remove(name: string): Promise<void> {
    this.files.delete(name);
  }

  #checkQuota(moreBytes: number): void {
    if (this.quotaBytes < this.usedBytes + moreBytes)
      throw new DOMException('', 'QuotaExceededError');
  }

  #file(name: string): Uint8Array {
    const file = this.files.get(name);
    if (file === undefined) throw new DOMException('', 'NotFoundError');
    return file;
  }
}
