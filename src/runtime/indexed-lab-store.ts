import { completed, settled } from './indexed-requests.ts';
import type { LabChange, LabIndex, LabStore, SavedLab, SavedPage } from './kernel/lab-store.ts';
import { storageAnswer } from './storage-answer.ts';

const databaseName = 'brokerlab-machines';
const [indexes, pages] = ['indexes', 'pages'] as const;

export interface ListedLab {
  readonly id: string;
  readonly savedAtMs: number;
  readonly sizeBytes: number;
}

/** Saved labs in IndexedDB, which browsers have on plain http too. */
export class IndexedLabStore implements LabStore {
  readonly #database: IDBDatabase;
  /** `crypto.randomUUID` does not exist on plain http. */
  readonly #token = crypto.getRandomValues(new Uint32Array(2)).join('-');
  /** The lease that this store has seen last, by lab. Any other value means that another tab has taken over. */
  readonly #leases = new Map<string, string | undefined>();

  private constructor(database: IDBDatabase) {
    this.#database = database;
  }

  /** Returns undefined where the browser keeps nothing, as some private windows. */
  static async open(): Promise<IndexedLabStore | undefined> {
    try {
      const opening = indexedDB.open(databaseName, 1);
      opening.onupgradeneeded = () => {
        opening.result.createObjectStore(indexes);
        opening.result.createObjectStore(pages);
      };
      const database = await storageAnswer(settled(opening));
      return database && new IndexedLabStore(database);
    } catch {
      return undefined;
    }
  }

  /** Lists the saved labs whose id starts with `prefix`, the newest first. */
  async list(prefix: string): Promise<readonly ListedLab[]> {
    const store = this.#database.transaction(indexes).objectStore(indexes);
    const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
    const [ids, found] = await Promise.all([
      settled(store.getAllKeys(range)),
      settled<LabIndex[]>(store.getAll(range)),
    ]);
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
    const transaction = this.#database.transaction([indexes, pages]);
    const [lease, index, found] = await Promise.all([
      settled<string | undefined>(transaction.objectStore(indexes).get(leaseKey(labId))),
      settled<LabIndex | undefined>(transaction.objectStore(indexes).get(labId)),
      settled<SavedPage[]>(transaction.objectStore(pages).getAll(allPages(labId))),
    ]);
    if (!this.#leases.has(labId)) this.#leases.set(labId, lease);
    return index === undefined ? undefined : { index, pages: found };
  }

  async #takeLease(labId: string): Promise<void> {
    this.#leases.delete(labId);
    const transaction = this.#database.transaction(indexes, 'readwrite');
    transaction.objectStore(indexes).put(this.#token, leaseKey(labId));
    await completed(transaction);
    this.#leases.set(labId, this.#token);
  }

  async write(labId: string, change: LabChange): Promise<'fenced' | undefined> {
    const transaction = this.#database.transaction([indexes, pages], 'readwrite');
    const [indexStore, pageStore] = [
      transaction.objectStore(indexes),
      transaction.objectStore(pages),
    ];
    const lease = await settled<string | undefined>(indexStore.get(leaseKey(labId)));
    if (lease !== this.#leases.get(labId)) return 'fenced';
    if (lease !== this.#token) indexStore.put(this.#token, leaseKey(labId));
    for (const file of change.removedFiles) {
      pageStore.delete(IDBKeyRange.bound([labId, file], [labId, file, []]));
    }
    for (const page of change.pages) pageStore.put(page, [labId, page.file, page.page]);
    if (change.index !== undefined) indexStore.put(change.index, labId);
    await completed(transaction);
    this.#leases.set(labId, this.#token);
    return undefined;
  }

  async remove(labId: string): Promise<void> {
    const transaction = this.#database.transaction([indexes, pages], 'readwrite');
    transaction.objectStore(indexes).delete(labId);
    transaction.objectStore(indexes).delete(leaseKey(labId));
    transaction.objectStore(pages).delete(allPages(labId));
    await completed(transaction);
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
