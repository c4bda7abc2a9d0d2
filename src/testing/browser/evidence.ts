import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { projectRoot } from '../project-root.ts';

/** A page that hangs must not hold up the report of its failure. */
const timeout = 10_000;

/**
 * Records the actions and the console of a browser profile. `TRACE=full` adds the DOM at each
 * action and the requests, which slows the pages down.
 */
export async function startTrace(context: BrowserContext): Promise<void> {
  const isFull = process.env['TRACE'] === 'full';
  // The profile may be closed already.
  await context.tracing.start({ snapshots: isFull, screenshots: isFull }).catch(() => {});
}

/** Saves each profile's trace, and each page's picture and text. Returns the directory. */
export async function saveEvidence(
  name: string,
  contexts: readonly BrowserContext[],
): Promise<string> {
  const slug = name.replace(/[^\p{L}\d]+/gu, '-').replace(/^-|-$/g, '');
  const directory = join(projectRoot, '.cache', 'failures', slug.slice(0, 80));
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  const pages = contexts.flatMap((context) => context.pages());
  await Promise.allSettled(
    pages.map(async (page, at) => {
      const path = join(directory, `page-${at + 1}`);
      await page.screenshot({ path: `${path}.png`, timeout });
      const text = await page.locator('body').ariaSnapshot({ timeout });
      writeFileSync(`${path}.txt`, `${page.url()}\n${text}\n`);
    }),
  );
  await Promise.allSettled(
    contexts.map(async (context, at) => {
      await context.tracing.stop({ path: join(directory, `trace-${at + 1}.zip`) });
      // Later tests may use the same profile.
      await startTrace(context);
    }),
  );
  return directory;
}
