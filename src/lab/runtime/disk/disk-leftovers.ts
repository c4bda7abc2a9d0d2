// A lab's disk ends with its tab. These functions run in a page, and remove what ended tabs have left.

/** The folder in the origin private file system. `public/offline.js` uses the same name. */
export const disksFolder = 'brokerlab-disks';
const namePrefix = 'brokerlab-disk-';

export function newDiskName(): string {
  return namePrefix + crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/** Notes a disk that is open. Firefox 115 cannot list its databases. */
export function rememberDisk(name: string): void {
  try {
    localStorage.setItem(name, '');
    // The service worker outlives the tab.
    addEventListener('pagehide', () =>
      navigator.serviceWorker?.controller?.postMessage({ endedDisk: name }),
    );
  } catch {
    // Where storage is blocked, the disk is in memory.
  }
}

/** Removes each disk as soon as no lab uses it. The disks of running labs keep working. */
export function removeEndedDisks(): void {
  removeFolders().catch(() => undefined);
  try {
    for (const name of Object.keys(localStorage).filter((key) => key.startsWith(namePrefix))) {
      indexedDB.deleteDatabase(name).onsuccess = () => localStorage.removeItem(name);
    }
  } catch {
    // Where storage is blocked, nothing was left.
  }
}

async function removeFolders(): Promise<void> {
  const all = await (await navigator.storage.getDirectory()).getDirectoryHandle(disksFolder);
  for await (const name of all.keys()) {
    navigator.locks
      .request(`${disksFolder}/${name}`, () => removeFolder(all, name))
      .catch(() => undefined);
  }
}

/** The browser closes an ended worker's files a little after it has released its lock. */
async function removeFolder(all: FileSystemDirectoryHandle, name: string): Promise<void> {
  for (let triesLeft = 20; ; triesLeft--) {
    try {
      return await all.removeEntry(name, { recursive: true });
    } catch (error) {
      if ((error as Error).name !== 'NoModificationAllowedError' || triesLeft === 0) throw error;
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
  }
}
