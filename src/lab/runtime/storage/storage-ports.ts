// What the saved labs need from a browser.
import type { Versioned } from '../../../base/migrations.ts';
import type { Block, BlockStore, Chunks } from '../disk/block-store.ts';
import type { LabManifest, SavedLab, SavedPage, SavedTail } from '../kernel/lab-store.ts';

export interface LabStorage {
  readonly database: {
    /** Resolves when the transaction has committed. `work` may await only the tables. */
    transact<T>(
      mode: 'readonly' | 'readwrite',
      work: (tables: LabTables) => T | Promise<T>,
      options?: WriteOptions,
    ): Promise<T>;
  };
  readonly packs: Packs;
  readonly ballast: Ballast;
  readonly earlier: EarlierLabs;
  /** Waits until the space of what was removed should be free. */
  settle(): Promise<void>;
  /** Marks a session as running until this worker or page ends, or until the result is called. */
  markRunning(session: string): Promise<() => void>;
  /** Resolves when a session has ended, also by a crash. */
  whenEnded(session: string): Promise<void>;
}

/** A strict write resolves only when it would survive a power cut. */
export interface WriteOptions {
  readonly durability: 'strict';
}

export type LabTables = { readonly [Name in keyof LabRows]: Table<LabRows[Name]> };

interface Table<Row> {
  get(key: string): Promise<Row | undefined>;
  values(): Promise<Row[]>;
  put(key: string, row: Row): void;
  delete(key: string): void;
}

export interface LabRows {
  /** By lab. */
  readonly labs: LabEntry;
  /** By lab. Read them with `manifestOf` and `readManifest`. Only a checkpoint has `details`, which are the page's. */
  readonly manifests: StoredManifest | { readonly beforeJournal: StoredManifest };
  /** By lab: the one session that may save it. */
  readonly leases: string;
  /** By `pageKey`. The rows of a journal have `tail`. */
  readonly pages: SavedPage & { readonly tail?: Omit<SavedTail, 'bytes'> };
  /** By id. A session holds the packs that it has found in its lab, and those whose name starts with its id. */
  readonly sessions: { readonly id: string; readonly packs: readonly string[] };
}

export interface ListedLab {
  readonly id: string;
  readonly savedAtMs: number;
  readonly sizeBytes: number;
}

export type StoredManifest = LabManifest & Versioned & { readonly details?: unknown };

/** What a manifest takes of the storage. */
export interface LabEntry extends ListedLab {
  readonly packs: readonly string[];
  /** The keys of the manifest's pages, and then those of the journal. */
  readonly pages: readonly string[];
  readonly checkpoint?: CheckpointEntry['checkpoint'];
}

export interface CheckpointLabel {
  /** Only those of steps are expendable. `own` are the learner's, and `undo` are what *Undo* and *Redo* return to. */
  readonly kind: 'step' | 'own' | 'undo';
  /** The step that has passed. The checkpoint of the setup has none. */
  readonly step?: string | undefined;
  /** Given by the learner. */
  readonly name?: string | undefined;
}

/** Its `sizeBytes` counts only its pages. */
export interface CheckpointEntry extends LabEntry {
  readonly checkpoint: CheckpointLabel & {
    readonly labId: string;
    /** Higher for a later one, also if the clock was set back. */
    readonly order: number;
    readonly tooLarge: readonly string[];
    /** By pack: where its last block ends. */
    readonly packBytes: Readonly<Record<string, number>>;
  };
}

export interface Packs extends Omit<BlockStore, 'free'> {
  put(block: Block, chunks: Chunks, options?: WriteOptions): Promise<void>;
  list(): Promise<readonly string[]>;
  /** Returns the sizes of those packs for which it is certain. A pack that is gone has 0. */
  sizes(packs: readonly string[]): Promise<SavedLab['packSizes']>;
  /** Does nothing if there is no such pack. */
  remove(pack: string): Promise<void>;
}

/** Holds space while blocks are stored. On a full storage it is dropped, which leaves room for files and progress. */
export interface Ballast {
  hold(): Promise<void>;
  drop(): Promise<void>;
}

/** The database that held the labs before this one. Only `migrations/` uses it. */
export interface EarlierLabs {
  list(): Promise<readonly ListedLab[]>;
  /** Takes the lease from the tab that runs the lab. */
  take(labId: string, session: string): Promise<SavedLab | undefined>;
  /** With `savedAtMs`, a lab that was saved again since then stays. */
  remove(labId: string, savedAtMs?: number): Promise<void>;
}
