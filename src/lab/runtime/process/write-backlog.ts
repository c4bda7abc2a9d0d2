import type { DiskState } from '../disk/disk-state.ts';

const farBehindBytes = 16_777_216;
const caughtUpBytes = 4_194_304;

/**
 * Decides when a process has to wait for its writes: while the kernel is far behind with them, or the disk's store with
 * the kernel's. Linux would make the next write wait. A write cannot wait here, so the process gets no more data from its
 * connections.
 */
export class WriteBacklog {
  readonly #onChange: (mustWait: boolean) => void;
  #disk: DiskState;
  #bytes = 0;
  #isKernelBehind = false;
  #waitsForStore = false;
  #mustWait = false;

  constructor(disk: DiskState, onChange: (mustWait: boolean) => void) {
    this.#disk = disk;
    this.#onChange = onChange;
  }

  get disk(): DiskState {
    return this.#disk;
  }

  setDisk(state: DiskState): void {
    this.#disk = state;
    this.#waitsForStore = false;
    this.#update();
  }

  /** Called for each write. Processes that do not write never wait. */
  wrote(): void {
    if (this.#disk !== 'behind') return;
    this.#waitsForStore = true;
    this.#update();
  }

  /** Counts bytes until the kernel has taken them. */
  async counting(bytes: number, written: Promise<unknown>): Promise<void> {
    this.#bytes += bytes;
    this.#update();
    try {
      await written;
    } finally {
      this.#bytes -= bytes;
      this.#update();
    }
  }

  #update(): void {
    this.#isKernelBehind = (this.#isKernelBehind ? caughtUpBytes : farBehindBytes) < this.#bytes;
    const mustWait = this.#isKernelBehind || this.#waitsForStore;
    if (mustWait === this.#mustWait) return;
    this.#mustWait = mustWait;
    this.#onChange(mustWait);
  }
}
