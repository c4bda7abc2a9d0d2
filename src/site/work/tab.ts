import { isConfined } from '../playground/confinement.ts';

/** Replaces `crypto.randomUUID`, which does not exist on plain http. */
export function newName(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/** Tells this page from those of other tabs. */
export const tabId = newName();

/** Returns undefined if the storage is full or blocked, or if the page runs a stranger's code. */
export function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return isConfined() ? undefined : use(localStorage);
  } catch {
    return undefined;
  }
}

/** Returns the items of `localStorage` whose keys start with `prefix`, by the rest of the key. */
export function itemsBelow(prefix: string): readonly (readonly [name: string, text: string])[] {
  const keys = withStorage(Object.keys)?.filter((key) => key.startsWith(prefix)) ?? [];
  return keys.map((key) => [key.slice(prefix.length), localStorage.getItem(key) ?? '']);
}

/** Returns undefined if the browser has no BroadcastChannel or blocks it together with cookies. */
export function openChannel(name: string): BroadcastChannel | undefined {
  try {
    return new BroadcastChannel(name);
  } catch {
    return undefined;
  }
}
