// A checkpoint is a row among the saved labs, so whatever frees packs sees that it uses them. Its id is of no course.
import { isQuotaError } from '../disk/block-store.ts';
import { filesIn, type LabManifest } from '../kernel/lab-store.ts';
import { readLabel } from '../migrations/manifests.ts';
import { manifestOf } from './journal.ts';
import { deleteLab, entryOf, isCheckpoint, pageKey } from './lab-entries.ts';
import { SavedLabs } from './saved-labs.ts';
import type {
  CheckpointEntry,
  CheckpointLabel,
  LabEntry,
  LabStorage,
  LabTables,
} from './storage-ports.ts';

export interface Checkpoint extends CheckpointLabel {
  readonly id: string;
  readonly labId: string;
  readonly savedAtMs: number;
  /** What it holds beside the saved labs. Several checkpoints can share a part of that. */
  readonly sizeBytes: number;
  /** Partitions and large files whose end it lacks. */
  readonly tooLarge: readonly string[];
}

export interface Taking<Details> extends CheckpointLabel {
  readonly details: Details;
  /** Once it is aborted, the last save may be too new. */
  readonly signal?: AbortSignal | undefined;
  /** The id of a step's checkpoint that must not make room for this one. */
  readonly spared?: string | undefined;
}

/** What the steps' checkpoints of all labs may hold alone. */
const expendableBytesMax = 268_435_456;

/** Copies of saves. Each has its own manifest and pages, and shares the packs. `Details` is what the page adds. */
export class Checkpoints<Details = unknown> {
  readonly #storage: LabStorage;

  constructor(storage: LabStorage) {
    this.#storage = storage;
  }

  /** Returns those of all labs, newest first. */
  async list(): Promise<readonly Checkpoint[]> {
    const entries = await this.#entries();
    const shared = packsOf(entries.filter((entry) => !isCheckpoint(entry)));
    return newestFirst(entries).map((entry) => {
      const { packBytes: _packs, order: _order, ...facts } = readLabel(entry.checkpoint);
      return {
        ...facts,
        id: entry.id,
        savedAtMs: entry.savedAtMs,
        sizeBytes: bytesBeside(shared, entry),
      };
    });
  }

  /** Returns what the checkpoints that are not expendable hold beside the saved labs. */
  async keptBytes(): Promise<number> {
    const entries = await this.#entries();
    const counted = packsOf(entries.filter((entry) => !isCheckpoint(entry)));
    let bytes = 0;
    for (const entry of newestFirst(entries).filter(
      ({ checkpoint }) => checkpoint.kind !== 'step',
    )) {
      bytes += bytesBeside(counted, entry);
      for (const pack of entry.packs) counted.add(pack);
    }
    return bytes;
  }

  /** Copies a lab's last save, and returns the copy's id. Returns undefined without a save. Rejects on a full storage. */
  async take(labId: string, { spared, ...taking }: Taking<Details>): Promise<string | undefined> {
    try {
      return await this.#copy(labId, taking);
    } catch (error) {
      if (!isQuotaError(error) || taking.kind === 'step') throw error;
      const expendable = (await this.list()).filter(
        ({ id, kind }) => kind === 'step' && id !== spared,
      );
      if (expendable.length === 0) throw error;
      await this.remove(expendable.map(({ id }) => id));
      await this.#storage.settle();
      return await this.#copy(labId, taking);
    }
  }

  #copy(
    labId: string,
    { details, signal, ...label }: Taking<Details>,
  ): Promise<string | undefined> {
    const id = `checkpoint:${crypto.getRandomValues(new Uint32Array(2)).join('-')}`;
    return this.#storage.database.transact('readwrite', async (tables) => {
      const manifest = await manifestOf(tables, labId);
      if (manifest === undefined || manifest.isUnprepared || signal?.aborted) return undefined;
      const order = (newestFirst(await tables.labs.values())[0]?.checkpoint.order ?? 0) + 1;
      const { tooLarge } = manifest;
      const checkpoint = { ...label, labId, order, tooLarge, packBytes: packBytesOf(manifest) };
      const sizeBytes = await copyPages(tables, labId, id);
      tables.manifests.put(id, { ...manifest, details });
      tables.labs.put(id, { ...entryOf(id, manifest), sizeBytes, checkpoint });
      return id;
    });
  }

  /** Returns undefined if the checkpoint is gone. */
  async details(id: string): Promise<Details | undefined> {
    const row = await this.#storage.database.transact('readonly', (all) => manifestOf(all, id));
    return row?.details as Details | undefined;
  }

  async remove(ids: readonly string[]): Promise<void> {
    if (ids.length === 0) return;
    await this.#storage.database.transact('readwrite', async (tables) => {
      for (const id of ids) await deleteLab(tables, id);
    });
    await new SavedLabs(this.#storage).removeUnusedPacks();
  }

  /** Removes those of deleted labs, and the steps' checkpoints that newer ones replace or that exceed their space. */
  async trim(bytesMax: number = expendableBytesMax): Promise<void> {
    const entries = await this.#entries();
    const series = Map.groupBy(newestFirst(entries), ({ checkpoint: { labId, kind, step } }) =>
      [labId, kind, kind === 'step' && step].join(' '),
    );
    const isStale = ({ checkpoint: { labId, kind } }: CheckpointEntry, at: number): boolean =>
      (kind === 'step' && at > 0) || !entries.some(({ id }) => id === labId);
    const stale: readonly LabEntry[] = [...series.values()].flatMap((all) => all.filter(isStale));
    const excess = await this.#excess(
      entries.filter((entry) => !stale.includes(entry)),
      bytesMax,
    );
    await this.remove([...stale, ...excess].map(({ id }) => id));
  }

  /** Newer checkpoints get their space first. A small one stays although a larger, newer one goes. */
  async #excess(entries: readonly LabEntry[], bytesMax: number): Promise<readonly LabEntry[]> {
    const ofSteps = newestFirst(entries).filter(({ checkpoint }) => checkpoint.kind === 'step');
    const counted = packsOf(entries.filter(({ checkpoint }) => checkpoint?.kind !== 'step'));
    // A pack may have grown after the checkpoint.
    const sizes = await this.#storage.packs.sizes(
      [...packsOf(ofSteps)].filter((pack) => !counted.has(pack)),
    );
    const excess: LabEntry[] = [];
    let roomBytes = bytesMax;
    for (const entry of ofSteps) {
      const bytes = bytesBeside(counted, entry, sizes);
      if (roomBytes < bytes) {
        excess.push(entry);
        continue;
      }
      roomBytes -= bytes;
      for (const pack of entry.packs) counted.add(pack);
    }
    return excess;
  }

  #entries(): Promise<readonly LabEntry[]> {
    return this.#storage.database.transact('readonly', ({ labs }) => labs.values());
  }
}

function newestFirst(entries: readonly LabEntry[]): readonly CheckpointEntry[] {
  return entries.filter(isCheckpoint).sort((a, b) => b.checkpoint.order - a.checkpoint.order);
}

function packsOf(entries: readonly LabEntry[]): Set<string> {
  return new Set(entries.flatMap(({ packs }) => packs));
}

function bytesBeside(
  counted: ReadonlySet<string>,
  { sizeBytes, checkpoint }: CheckpointEntry,
  packSizes: Readonly<Record<string, number>> = {},
): number {
  return Object.entries(checkpoint.packBytes)
    .filter(([pack]) => !counted.has(pack))
    .reduce((sum, [pack, bytes]) => sum + (packSizes[pack] ?? bytes), sizeBytes);
}

function packBytesOf(manifest: LabManifest): Record<string, number> {
  const ends: Record<string, number> = {};
  for (const { content } of filesIn(manifest).flatMap(({ extents }) => extents))
    ends[content.pack] = Math.max(ends[content.pack] ?? 0, content.at + content.sizeBytes);
  return ends;
}

/** Returns the size of the copies. */
async function copyPages({ labs, pages }: LabTables, from: string, to: string): Promise<number> {
  const keys = (await labs.get(from))?.pages ?? [];
  let sizeBytes = 0;
  for (const page of await Promise.all(keys.map((key) => pages.get(key)))) {
    if (page === undefined) throw new Error('The browser has lost a part of this lab.');
    if (page.tail !== undefined) continue;
    pages.put(pageKey(to, page.file, page.page), page);
    sizeBytes += page.bytes.length;
  }
  return sizeBytes;
}
