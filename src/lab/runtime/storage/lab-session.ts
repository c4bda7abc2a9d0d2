import { type Block, type BlockStore, type Chunks, isQuotaError } from '../disk/block-store.ts';
import {
  filesIn,
  type LabChange,
  type LabStore,
  type SavedLab,
  type SavedTail,
  type SaveRefusal,
} from '../kernel/lab-store.ts';
import { readManifest } from '../migrations/manifests.ts';
import { MovingLabs } from '../migrations/moving-labs.ts';
import { appendToJournal, journalIn, manifestOf } from './journal.ts';
import { deleteCheckpoints, pageKey, putManifest, unusedAmong } from './lab-entries.ts';
import type { LabStorage, LabTables, WriteOptions } from './storage-ports.ts';

/**
 * One kernel's use of the storage, from its boot to its end. It writes only its own packs and frees only unreferenced
 * ones. Saving requires the lab's lease, so a stale tab cannot damage a saved lab.
 */
export class LabSession implements LabStore, BlockStore {
  /** `crypto.randomUUID` does not exist on plain http. */
  readonly id = crypto.getRandomValues(new Uint32Array(2)).join('-');
  readonly #storage: LabStorage;
  /** The lease that this session has seen last, by lab. Another one means that another tab has taken over. */
  readonly #leases = new Map<string, string | undefined>();
  readonly #moving: MovingLabs;
  #foundPacks: readonly string[] = [];
  /** The lab or checkpoint that has those packs. */
  #openedId = '';
  /** The packs that this session's disk has given up, and that others still hold. */
  readonly #released = new Set<string>();
  #makingRoom: Promise<boolean> | undefined;
  #isRegistered = false;
  #prepared: Promise<void> | undefined;
  #markEnded = () => {};

  private constructor(storage: LabStorage) {
    this.#storage = storage;
    this.#moving = new MovingLabs(storage.earlier);
  }

  static async begin(storage: LabStorage): Promise<LabSession> {
    const session = new LabSession(storage);
    // A full storage may refuse the mark, but its labs must still open.
    session.#markEnded = await storage.markRunning(session.id).catch(() => () => {});
    return session;
  }

  /** A session also ends with its worker or page. */
  end(): void {
    this.#markEnded();
  }

  async open(labId: string, checkpointId?: string | null): Promise<SavedLab | undefined> {
    this.#openedId = checkpointId === null ? '' : (checkpointId ?? labId);
    const { database } = this.#storage;
    // A full storage refuses the lease, but its lab must still open. The first save then takes the lease.
    const lease = await this.#takeLease(labId).catch(() =>
      database.transact('readonly', ({ leases }) => leases.get(labId)),
    );
    this.#leases.set(labId, lease);
    if (checkpointId === null) return undefined;
    const saved = await this.#load(this.#openedId);
    if (saved !== undefined) return saved;
    if (checkpointId !== undefined) throw new Error('The browser no longer has this checkpoint.');
    return await this.#moving.take(labId, this.id);
  }

  async save(labId: string, { manifest, pages }: LabChange): Promise<SaveRefusal | undefined> {
    const saving = () =>
      this.#storage.database.transact(
        'readwrite',
        async (tables) => {
          const found = await this.#refusal(tables, labId);
          if (found !== undefined) return found;
          tables.leases.put(labId, this.id);
          if (!this.#isRegistered) this.#register(tables);
          await putManifest(tables, labId, manifest);
          for (const page of pages) tables.pages.put(pageKey(labId, page.file, page.page), page);
          return undefined;
        },
        this.#writeOptions,
      );
    const refusal = await this.#withRoom(saving);
    if (refusal !== undefined) return refusal;
    this.#isRegistered = true;
    this.#leases.set(labId, this.id);
    // After a failure, the next save tries again.
    await this.#moving.finish(labId, () => this.#readBack(labId)).catch(() => undefined);
    return undefined;
  }

  append(labId: string, tails: readonly SavedTail[]): Promise<SaveRefusal | undefined> {
    return this.#storage.database.transact('readwrite', async (tables) => {
      const [refusal, entry] = await Promise.all([
        this.#refusal(tables, labId),
        tables.labs.get(labId),
      ]);
      if (refusal !== undefined) return refusal;
      if (entry === undefined) throw new Error('The browser has lost a part of this lab.');
      await appendToJournal(tables, entry, tails);
      return undefined;
    });
  }

  put(block: Block, chunks: Chunks): Promise<void> {
    return this.#withRoom(async () => {
      this.#prepared ??= this.#prepareForBlocks();
      await this.#prepared;
      await this.#storage.packs.put(block, chunks, this.#writeOptions);
    });
  }

  read(block: Block, offset: number, target: Uint8Array): Promise<void> {
    return this.#storage.packs.read(block, offset, target);
  }

  readAhead(block: Block): void {
    this.#storage.packs.readAhead?.(block);
  }

  async free(names: readonly string[]): Promise<readonly string[]> {
    const { database, packs } = this.#storage;
    for (const pack of names) this.#released.add(pack);
    const unused = await database.transact('readonly', (all) => unusedAmong(all, names, this.id));
    await Promise.all(unused.map((pack) => packs.remove(pack)));
    for (const pack of unused) this.#released.delete(pack);
    return unused;
  }

  get #writeOptions(): WriteOptions | undefined {
    return this.#moving.isMoving ? { durability: 'strict' } : undefined;
  }

  async #takeLease(labId: string): Promise<string> {
    await this.#storage.database.transact('readwrite', async (tables) => {
      const [entry, manifest] = await Promise.all([
        tables.labs.get(this.#openedId),
        tables.manifests.get(this.#openedId),
      ]);
      this.#foundPacks = (manifest && entry?.packs) ?? [];
      tables.leases.put(labId, this.id);
      this.#register(tables);
    });
    this.#isRegistered = true;
    return this.id;
  }

  #register({ sessions }: LabTables): void {
    sessions.put(this.id, { id: this.id, packs: this.#foundPacks });
  }

  async #refusal({ leases, sessions }: LabTables, labId: string): Promise<SaveRefusal | undefined> {
    const [lease, own] = await Promise.all([leases.get(labId), sessions.get(this.id)]);
    if (this.#isRegistered && own === undefined) {
      // The site's data is gone, or another tab has taken this one for ended. It can only save a new lab.
      if (this.#leases.has(labId)) return lease === undefined ? 'cleared' : 'taken-over';
      this.#isRegistered = false;
    }
    return lease === this.id || lease === this.#leases.get(labId) ? undefined : 'taken-over';
  }

  async #prepareForBlocks(): Promise<void> {
    const { database, ballast } = this.#storage;
    if (!this.#isRegistered) await database.transact('readwrite', (all) => this.#register(all));
    this.#isRegistered = true;
    await ballast.hold();
  }

  /** Chromium reports the same quota on every computer, so a small one shows only when a write fails. */
  async #withRoom<T>(write: () => Promise<T>): Promise<T> {
    try {
      return await write();
    } catch (error) {
      this.#prepared = undefined;
      if (!isQuotaError(error)) throw error;
      this.#makingRoom ??= this.#dropExpendable()
        .catch(() => false)
        .finally(() => (this.#makingRoom = undefined));
      if (await this.#makingRoom) return await this.#withRoom(write);
      await this.#storage.ballast.drop().catch(() => undefined);
      throw error;
    }
  }

  /** Removes the steps' checkpoints of all labs. Returns whether there were any. */
  async #dropExpendable(): Promise<boolean> {
    // Until the session has a row, only its checkpoint holds its packs.
    const spared = this.#isRegistered ? undefined : this.#openedId;
    const dropped = await this.#storage.database.transact('readwrite', (tables) =>
      deleteCheckpoints(
        tables,
        ({ id, checkpoint }) => checkpoint.kind === 'step' && id !== spared,
      ),
    );
    if (dropped.length === 0) return false;
    const isOwn = (pack: string): boolean =>
      pack.startsWith(`${this.id}.`) || this.#foundPacks.includes(pack);
    const ofOthers = dropped.flatMap(({ packs }) => packs).filter((pack) => !isOwn(pack));
    await this.free([...new Set([...ofOthers, ...this.#released])]);
    await this.#storage.settle();
    return true;
  }

  async #load(labId: string): Promise<SavedLab | undefined> {
    const { database, packs } = this.#storage;
    const [entry, manifest, found] = await database.transact('readonly', async (tables) => {
      const lab = await tables.labs.get(labId);
      const reads = (lab?.pages ?? []).map((key) => tables.pages.get(key));
      return await Promise.all([lab, manifestOf(tables, labId), Promise.all(reads)]);
    });
    if (entry === undefined || manifest === undefined) return undefined;
    const pages = found.filter((page) => page !== undefined);
    if (pages.length < found.length) throw new Error('The browser has lost a part of this lab.');
    return {
      manifest: readManifest(manifest),
      pages: pages.filter(({ tail }) => tail === undefined),
      journal: journalIn(pages),
      packSizes: await packs.sizes(entry.packs),
    };
  }

  /** Reads every block of a lab. Returns false if there is no such lab, and rejects if a part is missing. */
  async #readBack(labId: string): Promise<boolean> {
    const saved = await this.#load(labId);
    if (saved === undefined) return false;
    for (const { content } of filesIn(saved.manifest).flatMap(({ extents }) => extents))
      await this.read(content, 0, new Uint8Array(content.sizeBytes));
    return true;
  }
}
