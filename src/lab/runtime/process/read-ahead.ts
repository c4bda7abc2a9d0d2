interface EarlyRead {
  readonly position: number;
  readonly length: number;
  readonly bytes: Promise<Uint8Array>;
}

const lengthMin = 65_536;
const lengthMax = 2_097_152;
const filesMax = 16;

/** Reads that a process has announced. The kernel fetches them while a consumer still works on the one before. */
export class ReadAhead {
  /** By file handle. */
  readonly #reads = new Map<number, EarlyRead>();

  start(handle: number, position: number, length: number, read: () => Promise<Uint8Array>): void {
    // With more readers than that, the reads of the others keep the kernel busy.
    const hasSpace = this.#reads.has(handle) || this.#reads.size < filesMax;
    if (length < lengthMin || lengthMax < length || !hasSpace) return;
    const bytes = read();
    // The reader that takes it gets the error.
    bytes.catch(() => undefined);
    this.#reads.set(handle, { position, length, bytes });
  }

  take(handle: number, position: number, length: number): Promise<Uint8Array> | undefined {
    const early = this.#reads.get(handle);
    if (early?.position !== position || early.length !== length) return undefined;
    this.#reads.delete(handle);
    return early.bytes;
  }

  forget(handle: number): void {
    this.#reads.delete(handle);
  }
}
