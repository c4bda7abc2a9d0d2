import { completed, settled } from '../../runtime/indexed-requests.ts';
import { storageAnswer } from '../../runtime/storage-answer.ts';
import { isConfined } from '../playground/confinement.ts';
import { storageName } from '../site-url.ts';

const storeName = 'progress';
/** The errors of a browser that blocks storage. Firefox's private windows used the second. */
const refusals = ['SecurityError', 'InvalidStateError'];

let database: IDBDatabase | undefined;
let opening: Promise<unknown> | undefined;

/**
 * Runs `work` in one transaction, and resolves when that has committed. `work` may await only requests of the store.
 * Resolves with undefined if the browser blocks storage, or the page runs a stranger's code.
 */
export async function inTransaction<T>(
  mode: IDBTransactionMode,
  work: (store: IDBObjectStore) => Promise<T>,
): Promise<T | undefined> {
  if (isConfined()) return undefined;
  try {
    opening ??= storageAnswer(open());
    await opening;
    if (database === undefined) return undefined;
    const transaction = database.transaction(storeName, mode);
    const working = work(transaction.objectStore(storeName));
    working.catch(() => transaction.abort()).catch(() => undefined);
    // A full storage is reported only at the end of the transaction.
    return (await Promise.all([working, completed(transaction)]))[0];
  } catch (error) {
    // Safari closes connections by itself.
    database?.close();
    database = undefined;
    opening = undefined;
    throw error;
  }
}

/** A database that opens only after the page has stopped waiting is used from then on. */
async function open(): Promise<void> {
  try {
    const request = indexedDB.open(storageName('brokerlab'), 1);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    database = await settled(request);
  } catch (error) {
    if (error instanceof DOMException && !refusals.includes(error.name)) throw error;
  }
}
