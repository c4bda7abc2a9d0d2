import type { FileSystem } from '../../../base/file-system.ts';
import { writeEpochCheckpoint } from '../checkpoint-file.ts';
import type { EpochEntry, LeaderEpochCache } from './leader-epoch-cache.ts';
import { leaderEpochCheckpointName } from './log-file-names.ts';
import type { SerialQueue } from './serial-queue.ts';

interface EpochCheckpointHost {
  readonly files: FileSystem;
  readonly local: { readonly folder: string };
  readonly background: SerialQueue;
}

/** Writes `leader-epoch-checkpoint` in the background after each change of a log's epochs. */
export class EpochCheckpoint {
  /** Whether the last write has failed, so that the file has older epochs than the log. */
  isStale = false;
  readonly #host: EpochCheckpointHost;
  readonly #epochs: LeaderEpochCache;

  constructor(host: EpochCheckpointHost, epochs: LeaderEpochCache) {
    this.#host = host;
    this.#epochs = epochs;
    epochs.saveBy((entries) => host.background.add(() => this.#write(entries)));
  }

  /** Writes the file again if a full disk has refused it. Rejects with FileError. */
  catchUp(): Promise<void> {
    return this.#host.background.run(async () => {
      if (this.isStale) await this.#write(this.#epochs.entries);
    });
  }

  async #write(entries: readonly EpochEntry[]): Promise<void> {
    const { files, local } = this.#host;
    try {
      await writeEpochCheckpoint(files, `${local.folder}/${leaderEpochCheckpointName}`, entries);
      this.isStale = false;
    } catch (error) {
      this.isStale = true;
      throw error;
    }
  }
}
