// `lessons:check -- --begun-in=DIST`: a lesson that was half done in an earlier release can be finished by its text.
import { createServer, type Server } from 'node:http';
import type { Page } from 'playwright-core';
import { untilLabIsSaved } from '../../src/lab/testing/saved-lab.ts';
import type { Proof } from '../../src/package/integration/prove-step.ts';
import type { BuiltSite, IndexedLesson } from '../../src/package/server/built-site.ts';
import { listenLocally } from '../../src/testing/browser/listen-locally.ts';
import { reload } from './lesson-detours.ts';
import { press, readStep } from './lesson-reader.mjs';

export interface Release {
  readonly site: BuiltSite;
  /** Responds to requests. It need not listen. */
  readonly server: Server;
}

/** Presses Show me in half of the steps in `earlier`, replaces the site at the same address, and follows the text of the others. */
export async function* finishAfterUpgrade(
  page: Page,
  lesson: IndexedLesson,
  { earlier, current }: Readonly<Record<'earlier' | 'current', Release>>,
): AsyncGenerator<Proof> {
  const { steps = [] } = earlier.site.lessons.find(({ url }) => url === lesson.url) ?? {};
  const done = steps.slice(0, Math.ceil(steps.length / 2)).map(({ id }) => id);
  let served = earlier;
  const host = createServer((request, response) =>
    served.server.emit('request', request, response),
  );
  try {
    await page.goto(`http://localhost:${await listenLocally(host)}${lesson.url}`);
    await page.evaluate('lab.start()');
    for (const id of done) {
      const outcome = press(page.locator(`section[id="${id}"]`), 'solve');
      yield await proofOf(`${id}, in the earlier release`, outcome);
    }
    await untilLabIsSaved(page);
    served = current;
    await reload(page);
    for (const { id } of lesson.steps.filter((step) => !done.includes(step.id)))
      yield await proofOf(id, readStep(page, lesson.id, id));
  } finally {
    host.close();
  }
}

interface Outcome {
  readonly passed: boolean;
  readonly found: string;
}

function proofOf(name: string, outcome: Promise<Outcome>): Promise<Proof> {
  return outcome.then(
    ({ passed, found }) => ({ name, problem: passed ? undefined : found }),
    ({ message }: Error) => ({ name, problem: message }),
  );
}
