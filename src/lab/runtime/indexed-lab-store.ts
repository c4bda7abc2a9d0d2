import { IndexedDatabase } from './indexed-database.ts';
import type { LabChange, LabIndex, LabStore, SavedLab, SavedPage } from './kernel/lab-store.ts';

const database = new IndexedDatabase<{ indexes: LabIndex; leases: string; pages: SavedPage }>(
  'brokerlab-machines',
  { indexes: 'indexes', leases: 'indexes', pages: 'pages' },
);

export interface ListedLab {
  readonly id: string;
  readonly savedAtMs: number;
  readonly sizeBytes: number;
}

/** Saved labs in IndexedDB, which browsers have on plain http too. */
export class IndexedLabStore implements LabStore {
  /** `crypto.randomUUID` does not exist on plain http. */
  readonly #token = crypto.getRandomValues(new Uint32Array(2)).join('-');
  /** The lease that this store has seen last, by lab. Any other value means that another tab has taken over. */
  readonly #leases = new Map<string, string | undefined>();

  /** Returns undefined if the browser blocks storage, as some private windows do. Rejects on any other failure. */
  static async open(): Promise<IndexedLabStore | undefined> {
    return (await database.isAvailable()) ? new IndexedLabStore() : undefined;
  }

  /** Lists the saved labs whose id starts with `prefix`, the newest first. */
  async list(prefix: string): Promise<readonly ListedLab[]> {
    const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
    const [ids, found] = await database.transact('readonly', ({ indexes }) =>
      Promise.all([indexes.keys(range), indexes.values(range)]),
    );
    const labs = ids.map((id, at) => ({
      id: String(id),
      savedAtMs: found[at]?.savedAtMs ?? 0,
      sizeBytes: sizeOf(found[at]),
    }));
    return labs.sort((a, b) => b.savedAtMs - a.savedAtMs);
  }

  async read(labId: string): Promise<SavedLab | undefined> {
    // A full storage refuses the lease, but its lab must still open. The first write then takes the lease.
    await this.#takeLease(labId).catch(() => undefined);
    const [lease, index, found] = await database.transact(
      'readonly',
      ({ leases, indexes, pages }) =>
        Promise.all([
          leases.get(leaseKey(labId)),
          indexes.get(labId),
          pages.values(allPages(labId)),
        ]),
    );
    if (!this.#leases.has(labId)) this.#leases.set(labId, lease);
    return index === undefined ? undefined : { index, pages: found };
  }

  async #takeLease(labId: string): Promise<void> {
    this.#leases.delete(labId);
    await database.transact('readwrite', ({ leases }) => leases.put(leaseKey(labId), this.#token));
    this.#leases.set(labId, this.#token);
  }

  async write(labId: string, change: LabChange): Promise<'fenced' | undefined> {
    const isWritten = await database.transact('readwrite', async ({ leases, indexes, pages }) => {
      const lease = await leases.get(leaseKey(labId));
      if (lease !== this.#leases.get(labId)) return false;
      if (lease !== this.#token) leases.put(leaseKey(labId), this.#token);
      for (const file of change.removedFiles)
        pages.delete(IDBKeyRange.bound([labId, file], [labId, file, []]));
      for (const page of change.pages) pages.put([labId, page.file, page.page], page);
      if (change.index !== undefined) indexes.put(labId, change.index);
      return true;
    });
    if (!isWritten) return 'fenced';
    this.#leases.set(labId, this.#token);
    return undefined;
  }

  remove(labId: string): Promise<void> {
    return database.transact('readwrite', ({ leases, indexes, pages }) => {
      indexes.delete(labId);
      leases.delete(leaseKey(labId));
      pages.delete(allPages(labId));
    });
  }
}

/** An array is outside every range of lab ids. So leases need no new database version, which old tabs would block. */
function leaseKey(labId: string): IDBValidKey {
  return ['lease', labId];
}

function sizeOf(index: LabIndex | undefined): number {
  const nodes = Object.values(index?.machines ?? {}).flatMap((machine) => machine.nodes);
  return nodes.reduce((sum, { file }) => sum + (file?.sizeBytes ?? 0), 0);
}

/** In IndexedDB an array is larger than any number or text, so `[labId, []]` follows all pages of the lab. */
function allPages(labId: string): IDBKeyRange {
  return IDBKeyRange.bound([labId], [labId, []]);
}
