/** Port: where file content goes when memory runs low. A block never changes, and ends with the lab. */
export interface BlockStore {
  /** Stores the chunks one after another. Rejects when the storage is full. */
  put(id: number, chunks: readonly Uint8Array<ArrayBuffer>[]): Promise<void>;
  /** Returns the bytes of a block, in chunks of any size. */
  get(id: number): Promise<readonly Uint8Array[]>;
  /** Takes back a result of `get` that is no longer read, to use its memory again. */
  release?(chunks: readonly Uint8Array[]): void;
  remove(id: number): Promise<void>;
}
