import type { Clock } from '../../../base/clock.ts';
import type { FileSystem } from '../../../base/file-system.ts';
import { deletedSuffix, logFileName } from './log-file-names.ts';
import type { LogSegment } from './log-segment.ts';

interface Deleted {
  readonly segment: LogSegment;
  readonly paths: readonly string[];
  readonly sinceMs: number;
}

/**
 * Deletes segments. Renames their files to `.deleted` immediately and removes them after `file.delete.delay.ms`, so
 * that running reads can finish.
 */
export class SegmentDeleter {
  readonly #files: FileSystem;
  readonly #clock: Clock;
  #deleted: Deleted[] = [];

  constructor(files: FileSystem, clock: Clock) {
    this.#files = files;
    this.#clock = clock;
  }

  /**
   * Renames a segment's files and removes its producer snapshot. Set `keepsSnapshot` if a segment with the same base
   * offset replaces this one.
   */
  async add(segment: LogSegment, folder: string, keepsSnapshot = false): Promise<void> {
    const ending = { from: '', to: deletedSuffix } as const;
    const paths = await segment.renameFiles(this.#files, folder, ending);
    const snapshot = `${folder}/${logFileName(segment.baseOffset, '.snapshot')}`;
    if (!keepsSnapshot) await this.#files.remove(snapshot);
    this.#deleted.push({ segment, paths, sinceMs: this.#clock.monotonicMs() });
  }

  async removeDue(delayMs: number): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    const due = this.#deleted.filter(({ sinceMs }) => delayMs <= nowMs - sinceMs);
    if (due.length === 0) return;
    this.#deleted = this.#deleted.filter((deleted) => !due.includes(deleted));
    for (const { segment, paths } of due) {
      await segment.abandon();
      for (const path of paths) await this.#files.remove(path);
    }
  }

  removeAll(): Promise<void> {
    return this.removeDue(0);
  }

  async abandon(): Promise<void> {
    const all = this.#deleted.splice(0);
    for (const { segment } of all) await segment.abandon();
  }
}
