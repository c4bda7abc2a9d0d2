/**
 * A caller that waits for memory continues when this many batches fit. It then fills them in one turn while the broker
 * works on the requests in flight (`max.in.flight.requests.per.connection`, 5 by default).
 */
const resumeBatches = 4;

/**
 * Enforces `buffer.memory` and reuses buffers of `batch.size` bytes, because new buffers cost page faults (Kafka's
 * BufferPool).
 */
export class BufferPool {
  readonly totalBytes: number;
  readonly #poolableBytes: number;
  readonly #resumeBytes: number;
  readonly #free: Uint8Array<ArrayBuffer>[] = [];
  readonly #freeMax: number;
  #usedBytes = 0;

  constructor(totalBytes: number, batchSizeBytes: number) {
    this.totalBytes = totalBytes;
    this.#resumeBytes = Math.min(resumeBatches * batchSizeBytes, totalBytes / 2);
    // One byte more than a batch can fill. Hosts then get a view and cannot take over the whole buffer.
    this.#poolableBytes = batchSizeBytes + 1;
    this.#freeMax = Math.max(8, Math.min(256, Math.floor(4_194_304 / this.#poolableBytes)));
  }

  get availableBytes(): number {
    return Math.max(0, this.totalBytes - this.#usedBytes);
  }

  hasRoomFor(bytes: number): boolean {
    return this.#usedBytes + bytes <= this.totalBytes;
  }

  /** Whether enough memory is free to wake a caller that waits for it. */
  get isWorthResuming(): boolean {
    return this.#resumeBytes <= this.availableBytes;
  }

  /** Reserves `bytes` and returns a buffer of at least that length. */
  take(bytes: number): Uint8Array<ArrayBuffer> {
    this.#usedBytes += bytes;
    if (this.#poolableBytes <= bytes) return new Uint8Array(bytes + 1);
    return this.#free.pop() ?? new Uint8Array(this.#poolableBytes);
  }

  /** Releases `bytes`. Pass `buffer` only if nothing reads it any more, because it is used again. */
  give(bytes: number, buffer?: Uint8Array): void {
    this.#usedBytes -= bytes;
    if (buffer?.buffer instanceof ArrayBuffer === false || buffer === undefined) return;
    if (buffer.buffer.byteLength !== this.#poolableBytes) return;
    if (this.#freeMax <= this.#free.length) return;
    this.#free.push(new Uint8Array(buffer.buffer as ArrayBuffer));
  }
}
