export type Chunks = readonly Uint8Array<ArrayBuffer>[];

/** The first block, which only holds space. Removing it must return that space to the browser. */
export const ballastId = 0;

/** Port: where file content goes when memory runs low. A block never changes, and ends with the lab. */
export interface BlockStore {
  /** Stores the chunks one after another. Rejects when the storage is full. */
  put(id: number, chunks: Chunks): Promise<void>;
  /** Fills `target` from an offset in a block. Rejects if the browser has lost the block. */
  read(id: number, offset: number, target: Uint8Array): Promise<void>;
  /** Announces a read. */
  readAhead?(id: number): void;
  /** Reads that have begun still get the block. */
  remove(id: number): Promise<void>;
}

export function sizeOf(chunks: readonly Uint8Array[]): number {
  return chunks.reduce((sum, { length }) => sum + length, 0);
}
