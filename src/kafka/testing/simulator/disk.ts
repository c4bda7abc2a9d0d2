import type { Clock } from '../../../base/clock.ts';
import { MemoryFileSystem } from '../../../base/host/virtual/memory-file-system.ts';
import { type Random, randomBelow } from '../../../base/random.ts';
import { type Scheduler, sleep } from '../../../base/scheduler.ts';

/** The free space on a full disk. It is enough for a few more batches. */
const ROOM_LEFT_BYTES = 2048;

/** A machine's disk. It can be slow, be full and lose power. */
export class Disk {
  readonly files: MemoryFileSystem;
  /** The longest time that a flush takes, in milliseconds. */
  flushMsMax = 0;
  /** True if the disk was full since the process started. The process may then end by itself. */
  hasBeenFull = false;

  constructor(clock: Clock, scheduler: Scheduler, random: Random) {
    this.files = new MemoryFileSystem({
      clock,
      canCrash: true,
      flushTime: () =>
        this.flushMsMax === 0
          ? undefined
          : sleep(scheduler, 1 + randomBelow(random, this.flushMsMax)),
    });
  }

  fill(): void {
    this.hasBeenFull = true;
    this.files.capacityBytes = this.files.usedBytes + ROOM_LEFT_BYTES;
  }

  makeRoom(): void {
    this.files.capacityBytes = Number.POSITIVE_INFINITY;
  }
}
