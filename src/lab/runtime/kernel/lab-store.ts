import type { DetachedSpawn, LinkFault } from '../system-calls.ts';
import type { EndOffsets } from './emptied-logs.ts';

/**
 * Port: the storage for a lab's machines while no page is open. Only the store that read a lab last holds its lease.
 * Two writers would give the same id to different files.
 */
export interface LabStore {
  /** Takes the lease. Resolves with undefined only if there is no such lab. */
  read(labId: string): Promise<SavedLab | undefined>;
  /** Saves a change completely or not at all. Rejects when the storage is full. Without the lease, saves nothing. */
  write(labId: string, change: LabChange): Promise<'fenced' | undefined>;
  remove(labId: string): Promise<void>;
}

export interface LabChange {
  /** Absent until all pages of a large change have arrived. */
  readonly index?: LabIndex;
  readonly pages: readonly SavedPage[];
  readonly removedFiles: readonly number[];
}

export interface SavedPage {
  readonly file: number;
  readonly page: number;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export interface SavedLab {
  readonly index: LabIndex;
  /** The content of a file, page by page. */
  readonly pages: readonly SavedPage[];
}

/** The state of the machines at one moment, without the content of files. */
export interface LabIndex {
  readonly savedAtMs: number;
  readonly machines: Readonly<Record<string, SavedMachine>>;
  readonly faults: readonly LinkFault[];
  /** Partitions whose logs were too large to keep, such as `test-0`. */
  readonly tooLarge: readonly string[];
}

export interface SavedMachine {
  readonly nodes: readonly SavedNode[];
  /** Files of a fresh machine that the learner has removed. */
  readonly removed: readonly string[];
  /** Of the partitions that were too large to keep. Absent in labs that an earlier build has saved. */
  readonly endOffsets?: EndOffsets;
  /** The servers that `lab start` knows. */
  readonly daemons: readonly SavedDaemon[];
  /** Programs that were started with `&`. Absent in labs that an earlier build has saved. */
  readonly jobs?: readonly SavedDaemon[];
  /** Loops and pipes that were started with `&`. They need their shell's state, so they are only named. */
  readonly shellJobs?: readonly string[];
}

export interface SavedDaemon extends DetachedSpawn {
  /** Stands in the program's pid file. Absent in labs that an earlier build has saved. */
  readonly pid?: number;
  /** The server stays down until `lab start`. */
  readonly hasEnded?: boolean;
}

export interface SavedNode {
  readonly path: string;
  readonly mode: number;
  /** `user:group`. Absent for the learner's files. */
  readonly owner?: string;
  readonly modifiedAtMs: number;
  /** Undefined for a directory. */
  readonly file?: { readonly id: number; readonly sizeBytes: number };
}

export const savedPageBytes = 262_144;
