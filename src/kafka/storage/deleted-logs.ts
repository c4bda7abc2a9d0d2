import { directoryName } from '../../base/paths.ts';
import type { Random } from '../../base/random.ts';
import type { PartitionLog } from './log/partition-log.ts';
import type { LogContext } from './log/partition-log-types.ts';
import { strayFolderName } from './log-folder-names.ts';

const source = 'kafka.log.LogManager';

/** Logs whose folders were renamed to `-delete`. They stay for `file.delete.delay.ms`, so that reads can finish. */
export class DeletedLogs {
  readonly #ctx: LogContext;
  readonly #dueAtMs = new Map<PartitionLog, number>();

  constructor(ctx: LogContext) {
    this.#ctx = ctx;
  }

  add(log: PartitionLog): void {
    this.#dueAtMs.set(log, this.#ctx.clock.monotonicMs() + log.config.fileDeleteDelayMs);
    const message = `Log for partition ${log.name} is renamed to ${log.folder} and is scheduled for deletion`;
    this.#ctx.logger.log('INFO', source, message);
  }

  /** Closes a log and renames its directory to `-stray`. It is never removed. Rejects with FileError. */
  async setAside(log: PartitionLog, random: Random): Promise<void> {
    await log.renameFolder(`${directoryName(log.folder)}/${strayFolderName(log.name, random)}`);
    await log.abandon();
    const message = `Log for partition ${log.name} is renamed to ${log.folder}, because the metadata does not assign it to this broker. Delete it if you do not need its records.`;
    this.#ctx.logger.log('WARN', source, message);
  }

  /** Removes the logs that are due or urgent. */
  async remove(isUrgent: (log: PartitionLog) => boolean): Promise<void> {
    const { files, clock, logger } = this.#ctx;
    for (const [log, dueAtMs] of this.#dueAtMs) {
      if (clock.monotonicMs() < dueAtMs && !isUrgent(log)) continue;
      this.#dueAtMs.delete(log);
      try {
        await log.abandon();
        await files.remove(log.folder);
        logger.log('INFO', source, `Deleted log for partition ${log.name} in ${log.folder}.`);
      } catch (error) {
        // The folder belongs to no partition any more. The next start removes it.
        logger.log('ERROR', source, `Exception while deleting ${log.folder}`, error);
      }
    }
  }

  /** Closes the files and leaves the folders to the next start. */
  async abandon(): Promise<void> {
    for (const log of this.#dueAtMs.keys()) await log.abandon();
  }
}
