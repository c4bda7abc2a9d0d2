// `lessons:check -- --detours`: a step's text must still work after Show me on the step before, and after a reload.
// In a new lab, its first command must work once the earlier steps have caught up.
import { createHash } from 'node:crypto';
import type { Page } from 'playwright-core';
import { untilLabIsSaved } from '../../src/lab/testing/saved-lab.ts';
import type { Proof } from '../../src/package/integration/prove-step.ts';
import type { IndexedLesson } from '../../src/package/server/built-site.ts';
import { jumpToStep, press, readStep } from './lesson-reader.mjs';

/** One pass through a lesson. */
export interface Detour {
  readonly after: 'Show me' | 'a reload' | 'a jump';
  /** The indexes of the steps that are done by their text. The others get Show me. */
  readonly read: readonly number[];
}

const coreLessons = /tour|01-first-run|01-efak|02-three-nodes|02-wordcount-dsl/;

/** Returns passes that cover every step of a core lesson, and one seeded step of any other. */
export function detoursOf({ id, steps }: IndexedLesson): readonly Detour[] {
  const later = steps.map((_, at) => at).slice(1);
  const hash = createHash('sha1').update(`${process.env['TEST_SEED'] ?? 1} ${id}`);
  const drawn = 1 + (hash.digest().readUInt16BE() % later.length);
  const read = later.filter((at) => coreLessons.test(id) || at === drawn);
  const passes: Detour[] = [
    { after: 'Show me', read: read.filter((at) => at % 2 === 1) },
    { after: 'Show me', read: read.filter((at) => at % 2 === 0) },
    { after: 'a reload', read },
    ...read.map((at): Detour => ({ after: 'a jump', read: [at] })),
  ];
  return passes.filter((pass) => pass.read.length > 0);
}

export async function* takeDetour(
  page: Page,
  lesson: IndexedLesson,
  { after, read }: Detour,
): AsyncGenerator<Proof> {
  for (const [at, { id }] of lesson.steps.slice(0, Math.max(...read) + 1).entries()) {
    const isRead = read.includes(at);
    if (!isRead && after === 'a jump') continue;
    if (isRead && after === 'a reload') await reload(page);
    const follow = after === 'a jump' ? jumpToStep : readStep;
    const doing = isRead
      ? follow(page, lesson.id, id)
      : press(page.locator(`section[id="${id}"]`), 'solve');
    const { passed, found } = await doing.catch(({ message }: Error) => ({
      passed: false,
      found: message,
    }));
    yield { name: isRead ? `${id}, after ${after}` : id, problem: passed ? undefined : found };
  }
}

/** Reloads the page, accepts its offer to restart the commands, and waits as its message says. */
export async function reload(page: Page): Promise<void> {
  await untilLabIsSaved(page);
  await page.reload();
  await page.evaluate('lab.start()');
  for (const button of await page.locator('[data-action="restart-all"]').all())
    await button.click({ scroll: 'none' });
  const message = page.locator('[data-notes] .lab-note');
  // A message about lost records waits for an answer.
  await message
    .waitFor({ state: 'detached', timeout: 30_000 })
    .catch(() => message.getByRole('button').first().click({ scroll: 'none' }));
}
