// In Chromium, each page of a new buffer costs a page fault, because the garbage collector returns
// memory to the system in bulk. A buffer that is freed at once is reused without them.

/** One page of memory. */
const freedBytesMin = 4_096;
const kept = new WeakSet<ArrayBufferLike>();

/** Exempts a buffer from `freeBuffer`. Call it for records that outlive their request or response. */
export function keepBuffer({ buffer }: Uint8Array): void {
  if (freedBytesMin <= buffer.byteLength) kept.add(buffer);
}

/**
 * Detaches the whole buffer, where the host can. Its views become empty, so they never show other data. Only for buffers
 * that this thread has allocated: after freeing transferred ones, Chromium lets as many bytes of garbage pile up.
 */
export function freeBuffer({ buffer }: Uint8Array): void {
  if (buffer.byteLength < freedBytesMin || kept.has(buffer)) return;
  (buffer as { transfer?(length: number): unknown }).transfer?.(0);
}

interface Cloning {
  structuredClone?(buffer: ArrayBufferLike, options: { transfer: ArrayBufferLike[] }): ArrayBuffer;
}

/** The allocator reuses the memory of smaller buffers by itself. */
const recycledBytesMin = 262_144;
/** Sizes are rounded up to this, so that a buffer fits the next response too. */
const sizeStepBytes = 65_536;
const sparesMax = 16;
/** Weak, so that the garbage collector takes them when the thread is quiet. */
const spares: WeakRef<ArrayBuffer>[] = [];
const taken = new WeakSet<ArrayBufferLike>();
const sentOnce = new WeakMap<ArrayBufferLike, (bytes: Uint8Array) => void>();

/**
 * Returns `length` bytes with any content, at the start of a buffer that may be longer. Calls `onAllocate` unless it
 * reuses a spare buffer.
 */
export function takeBuffer(
  length: number,
  onAllocate?: (length: number) => void,
): Uint8Array<ArrayBuffer> {
  if (length < recycledBytesMin) {
    onAllocate?.(length);
    return new Uint8Array(length);
  }
  const sizeBytes = Math.ceil(length / sizeStepBytes) * sizeStepBytes;
  const at = spares.findLastIndex((spare) => spare.deref()?.byteLength === sizeBytes);
  const spare = at < 0 ? undefined : spares.splice(at, 1)[0]?.deref();
  if (spare === undefined) onAllocate?.(length);
  const buffer = spare ?? allocate(sizeBytes);
  taken.add(buffer);
  return new Uint8Array(buffer, 0, length);
}

interface NodeGlobals {
  readonly Buffer?: { allocUnsafeSlow?(sizeBytes: number): Uint8Array<ArrayBuffer> };
}

/** Node can allocate a buffer without filling it with zeros. */
function allocate(sizeBytes: number): ArrayBuffer {
  const bytes = (globalThis as NodeGlobals).Buffer?.allocUnsafeSlow?.(sizeBytes);
  return bytes?.buffer ?? new ArrayBuffer(sizeBytes);
}

/** Detaches a buffer of `takeBuffer`, where the host can, and keeps its memory for the next one. Ignores other buffers. */
export function recycleBuffer({ buffer }: Uint8Array): void {
  if (buffer.byteLength < recycledBytesMin || !(taken.has(buffer) || sentOnce.has(buffer))) return;
  // Not `buffer.transfer()`: Chromium copies its result when that is sent to another thread.
  const moved = (globalThis as Cloning).structuredClone?.(buffer, { transfer: [buffer] });
  if (moved !== undefined && sparesMax < spares.push(new WeakRef(moved))) spares.shift();
}

/**
 * Allows a connection to `release` the buffer when it has sent its views: by `freeBuffer` or `recycleBuffer`. The caller
 * must have no other use for them.
 */
export function markSentOnce({ buffer }: Uint8Array, release: (bytes: Uint8Array) => void): void {
  sentOnce.set(buffer, release);
}

/** Returns the function that releases the buffer once it is sent. Undefined if someone may still need it. */
export function releaseOfSent({ buffer }: Uint8Array): ((bytes: Uint8Array) => void) | undefined {
  return sentOnce.get(buffer);
}
