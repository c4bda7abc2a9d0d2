/** A page of Playwright or of `firefox.ts`. */
export interface Evaluating {
  evaluate<Value>(expression: string): Promise<Value>;
}

/**
 * Resolves when this tab's saved lab is younger than the call. Reads the database of
 * `runtime/indexed-lab-store.ts`.
 */
const saved = `(async () => {
  const settled = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const calledAtMs = Date.now();
  const database = await settled(indexedDB.open('brokerlab-machines'));
  for (;;) {
    const indexes = database.transaction('indexes').objectStore('indexes');
    const slots = Object.entries(sessionStorage).filter(([key]) => key.startsWith('slot:'));
    const labs = await Promise.all(slots.map(([, id]) => settled(indexes.get(id))));
    if (labs.some((lab) => calledAtMs < lab?.savedAtMs)) break;
    if (calledAtMs + 60_000 < Date.now()) throw new Error('the lab was not saved for a minute');
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  database.close();
})()`;

/**
 * Waits until the browser has saved the machines in their current state. It saves them every
 * second.
 */
export async function untilLabIsSaved(page: Evaluating): Promise<void> {
  await page.evaluate(saved);
}
