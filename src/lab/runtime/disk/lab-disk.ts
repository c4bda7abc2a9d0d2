import { assert } from '../../../base/assert.ts';
import { freeBuffer } from '../../../base/buffer-lifetime.ts';
import { FileError } from '../../../base/file-system.ts';
import type { Block, StorePlan } from './block-store.ts';
import type { DiskState } from './disk-state.ts';
import { StoredBlocks } from './stored-blocks.ts';

export interface DiskPlan {
  /** The disk is full when so much content is in memory and cannot move. */
  readonly memoryBytes: number;
  /** Without a store, all content stays in memory. */
  readonly store?: StorePlan | undefined;
  /** The store is small or slow, so only a save moves content there. */
  readonly staysInMemory?: boolean;
}

/** A file whose beginning can move to the store. */
export interface Spillable {
  readonly spillableBytes: number;
  beginSpill(): Spill;
}

export interface Spill {
  readonly chunks: readonly Uint8Array<ArrayBuffer>[];
  readonly sizeBytes: number;
  /** Frees the memory. Returns false without a block, or if the content has changed since the spill began. */
  end(block: Block | undefined): boolean;
}

/** Saved labs depend on this size. */
export const pageBytes = 262_144;
export const blockBytesMax = 16 * pageBytes;
const spillsAtOnce = 3;
/** Spare pages are freed after this time. A quiet kernel would not collect them as garbage. */
const spareMs = 5_000;
const retryMs = 1_000;
const retryWhenFullMs = 5_000;
/** A save leaves less of a file in memory, so that a slow writer does not make a block each second. */
const savedBlockBytesMin = 4 * pageBytes;
/** See `checkSpace`. */
const reserveBytes = 50_331_648;
/** For writes that processes have made before they heard of a full disk. */
const underWayBytesMax = 134_217_728;

/**
 * The one disk that all machines of a lab share. File content is in memory, as in a page cache. Above a third of the
 * memory, the beginnings of the largest files move to the store. Above a half, writers wait for it.
 */
export class LabDisk {
  readonly blocks: StoredBlocks | undefined;
  readonly memoryBytes: number;
  readonly staysInMemory: boolean;
  /** The total of all writes. */
  writtenBytes = 0;
  readonly #later: (delayMs: number, task: () => void) => void;
  readonly #spillable = new Set<Spillable>();
  readonly #listeners = new Set<(state: DiskState) => void>();
  readonly #waiting: (() => void)[] = [];
  /** Freed pages to use again, because the system has to provide and clear the memory of new ones. */
  readonly #sparePages: Uint8Array<ArrayBuffer>[] = [];
  #state: DiskState = 'ready';
  #residentBytes = 0;
  #spillingBytes = 0;
  #lastSpill: Promise<unknown> = Promise.resolve();
  /** The store has refused the last block. */
  #isRefused = false;
  #isBackingOff = false;
  #willFreeSpares = false;

  constructor(
    { memoryBytes, store, staysInMemory = store === undefined }: DiskPlan,
    later: (delayMs: number, task: () => void) => void,
  ) {
    this.memoryBytes = memoryBytes;
    this.blocks = store && new StoredBlocks(store);
    this.staysInMemory = staysInMemory;
    this.#later = later;
  }

  get state(): DiskState {
    return this.#state;
  }

  get isFull(): boolean {
    return this.#state === 'full' || this.#state === 'exhausted';
  }

  get residentBytes(): number {
    return this.#residentBytes;
  }

  get usedBytes(): number {
    return this.#residentBytes + (this.blocks?.usedBytes ?? 0);
  }

  /** Shrinks when the browser gives less than it has promised. */
  get sizeBytes(): number {
    return this.isFull ? this.usedBytes : Math.max(this.usedBytes, this.#limitBytes);
  }

  /** Below the store's capacity, so that a full disk can still be saved whole. */
  get #limitBytes(): number {
    return Math.max(this.memoryBytes, (this.blocks?.capacityBytes ?? 0) - reserveBytes);
  }

  onState(listener: (state: DiskState) => void): void {
    this.#listeners.add(listener);
  }

  /** Returns a promise while the store is behind. */
  caughtUp(): Promise<void> | undefined {
    if (this.#state !== 'behind') return undefined;
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Throws FileError ENOSPC for a process that ignores the disk's state, before it takes the tab's memory. */
  checkMemory(moreBytes: number): void {
    if (this.#residentBytes + moreBytes <= this.memoryBytes + reserveBytes + underWayBytesMax)
      return;
    throw new FileError('ENOSPC', '', 'No space left on device');
  }

  /** Returns a page of zeros. */
  takePage(length: number): Uint8Array<ArrayBuffer> {
    this.#residentBytes += length;
    const spare = length === pageBytes ? this.#sparePages.pop() : undefined;
    return spare?.fill(0) ?? new Uint8Array(length);
  }

  givePage(page: Uint8Array<ArrayBuffer>): void {
    this.#residentBytes -= page.length;
    assert(this.#residentBytes >= 0, 'no page is given back twice');
    if (page.length !== pageBytes) return;
    this.#sparePages.push(page);
    this.#freeSparesLater();
  }

  /** Called after other labs have given up room in the store. */
  addRoom(bytes: number): void {
    this.blocks?.addRoom(bytes);
    this.#isBackingOff = false;
    this.#balance();
  }

  /** Called after a file has grown or shrunk. */
  changed(file: Spillable): void {
    if (file.spillableBytes > 0) this.#spillable.add(file);
    else this.#spillable.delete(file);
    this.#balance();
  }

  /** Moves what these files hold now to the store, except their tails. Stops early if the store refuses a block. */
  async writeBack(files: readonly Spillable[]): Promise<void> {
    const { blocks } = this;
    if (blocks === undefined) return;
    for (const file of files) {
      for (let left = Math.ceil(file.spillableBytes / blockBytesMax); left > 0; left--) {
        if (this.#isBackingOff || file.spillableBytes < savedBlockBytesMin) break;
        const previous = this.#lastSpill;
        this.#spill(file, blocks);
        await previous;
      }
    }
    await this.#lastSpill;
  }

  #freeSparesLater(): void {
    if (this.#willFreeSpares) return;
    this.#willFreeSpares = true;
    this.#later(spareMs, () => {
      this.#willFreeSpares = false;
      // The store may still be reading the pages of a deleted file.
      if (this.#spillingBytes > 0) this.#freeSparesLater();
      else this.#sparePages.splice(0).forEach(freeBuffer);
    });
  }

  #balance(): void {
    while (this.blocks !== undefined && this.#shouldSpill(this.blocks)) {
      const largest = this.#largest();
      if (largest === undefined) break;
      this.#spill(largest, this.blocks);
    }
    const state = this.#stateNow();
    if (state === this.#state) return;
    this.#state = state;
    for (const listener of this.#listeners) listener(state);
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #shouldSpill({ usedBytes, capacityBytes }: StoredBlocks): boolean {
    return (
      !this.staysInMemory &&
      this.memoryBytes / 3 < this.#residentBytes - this.#spillingBytes &&
      this.#spillingBytes < spillsAtOnce * blockBytesMax &&
      usedBytes + this.#spillingBytes < capacityBytes &&
      !this.#isBackingOff
    );
  }

  #largest(): Spillable | undefined {
    let largest: Spillable | undefined;
    for (const file of this.#spillable) {
      if ((largest?.spillableBytes ?? 0) < file.spillableBytes) largest = file;
    }
    return largest;
  }

  #spill(file: Spillable, blocks: StoredBlocks): void {
    const spill = file.beginSpill();
    this.#spillingBytes += spill.sizeBytes;
    const stored = blocks.put(file, spill.chunks, spill.sizeBytes);
    // Spills end in the order in which they began, so that the stored part of a file has no gap.
    this.#lastSpill = Promise.all([stored, this.#lastSpill]).then(([block]) => {
      this.#spillingBytes -= spill.sizeBytes;
      if (!spill.end(block) && block !== undefined) blocks.remove(block);
      this.#isRefused = block === undefined;
      if (this.#isRefused) this.#backOff();
      this.changed(file);
    });
  }

  #backOff(): void {
    if (this.#isBackingOff) return;
    this.#isBackingOff = true;
    this.#later(this.blocks?.isFull ? retryWhenFullMs : retryMs, () => {
      this.#isBackingOff = false;
      this.#balance();
    });
  }

  #stateNow(): DiskState {
    const resident = this.#residentBytes;
    if (this.memoryBytes + reserveBytes <= resident) return 'exhausted';
    if (this.#limitBytes <= this.usedBytes) return 'full';
    const isMoving = this.#spillingBytes > 0 && !this.staysInMemory && !this.#isRefused;
    if (isMoving) return this.memoryBytes / 2 < resident ? 'behind' : 'ready';
    return this.memoryBytes <= resident ? 'full' : 'ready';
  }
}
