import { type BlockStore, type Chunks, sizeOf } from './block-store.ts';

/** A store that can read only whole blocks, such as IndexedDB. */
export interface WholeBlocks extends Pick<BlockStore, 'put'> {
  /** Returns the bytes of a block, in chunks of any size. */
  get(id: number): Promise<readonly Uint8Array[]>;
  remove(id: number): Promise<void>;
}

/** Two blocks each for six partitions, and two spare. */
const cachedBytesMax = 58_720_256;
/** The cache is freed after this long without a read, or up to twice as long. */
const quietMs = 10_000;

/** Keeps the blocks that were read last in memory, because a consumer takes each in several fetches. */
export class BlockCache implements BlockStore {
  readonly #store: WholeBlocks;
  readonly #later: (delayMs: number, task: () => void) => void;
  readonly #sizes = new Map<number, number>();
  /** Oldest first. */
  readonly #cache = new Map<number, Promise<readonly Uint8Array[]>>();
  readonly #reading = new Map<number, Promise<readonly Uint8Array[]>>();
  #cachedBytes = 0;
  /** The reads since the cache was last freed. */
  #reads = 0;

  constructor(store: WholeBlocks, later: (delayMs: number, task: () => void) => void) {
    this.#store = store;
    this.#later = later;
  }

  put(id: number, chunks: Chunks): Promise<void> {
    this.#sizes.set(id, sizeOf(chunks));
    return this.#store.put(id, chunks);
  }

  async read(id: number, offset: number, target: Uint8Array): Promise<void> {
    let at = -offset;
    for (const chunk of await this.#load(id)) {
      const from = Math.max(0, -at);
      const to = Math.min(chunk.length, target.length - at);
      if (from < to) target.set(chunk.subarray(from, to), at + from);
      at += chunk.length;
    }
  }

  readAhead(id: number): void {
    this.#load(id).catch(() => undefined);
  }

  async remove(id: number): Promise<void> {
    this.#forget(id);
    this.#sizes.delete(id);
    await this.#reading.get(id)?.catch(() => undefined);
    await this.#store.remove(id);
  }

  #load(id: number): Promise<readonly Uint8Array[]> {
    this.#reads += 1;
    if (this.#reads === 1) this.#freeWhenQuiet();
    const chunks = this.#cache.get(id) ?? this.#reading.get(id) ?? this.#get(id);
    this.#forget(id);
    this.#cache.set(id, chunks);
    this.#cachedBytes += this.#sizes.get(id) ?? 0;
    for (const oldest of this.#cache.keys()) {
      if (this.#cachedBytes <= cachedBytesMax) break;
      this.#forget(oldest);
    }
    return chunks;
  }

  #freeWhenQuiet(): void {
    const reads = this.#reads;
    this.#later(quietMs, () => {
      if (reads < this.#reads || 0 < this.#reading.size) return this.#freeWhenQuiet();
      this.#reads = 0;
      this.#cache.clear();
      this.#cachedBytes = 0;
    });
  }

  #get(id: number): Promise<readonly Uint8Array[]> {
    const chunks = this.#store
      .get(id)
      .catch((error: unknown) => {
        this.#forget(id);
        throw error;
      })
      .finally(() => this.#reading.delete(id));
    this.#reading.set(id, chunks);
    return chunks;
  }

  #forget(id: number): void {
    if (this.#cache.delete(id)) this.#cachedBytes -= this.#sizes.get(id) ?? 0;
  }
}
