// `lessons:check -- --begun-in=DIST`: a lesson that was half done in an earlier release can be finished by its text.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { untilLabIsSaved } from '../../src/lab/testing/saved-lab.ts';
import { callLab, labOn } from '../../src/package/integration/driver/lab-page.ts';
import { type Proof, proveOpen } from '../../src/package/integration/driver/prove-step.ts';
import { readLessonData } from '../../src/package/integration/driver/step-text.ts';
import type { BuiltSite } from '../../src/package/server/built-site.ts';
import { listenLocally } from '../../src/testing/browser/listen-locally.ts';
import { root, run } from '../lib.mjs';
import { reload, showMe } from './lesson-detours.ts';
import { readStep } from './lesson-marks.mjs';
import type { Pass } from './lesson-plan.ts';

export interface Release {
  readonly site: BuiltSite;
  /** Responds to requests. It need not listen. */
  readonly server: Server;
}

/**
 * Applies the solutions of half of the steps in `earlier`, and replaces the site at the same address. Then undoes the last
 * solution if `earlier` has offered that, and follows the text of the open steps. With the mode `java`, the learner
 * switches to Java after the upgrade.
 */
export async function* finishAfterUpgrade(
  page: Page,
  lesson: Pass,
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
    for (const id of done)
      yield { ...(await showMe(page, id)), name: `${id}, in the earlier release` };
    const offersUndo = (await page.locator('lesson-step [data-action="undo"]').count()) > 0;
    const undone = offersUndo ? done.pop() : undefined;
    await untilLabIsSaved(page);
    served = current;
    await reload(page);
    if (undone !== undefined) yield await undoSolution(page, undone);
    if (lesson.modes.includes('java')) await switchToJava(page, done);
    for (const step of lesson.steps.filter(({ id }) => !done.includes(id)))
      yield await readStep(page, lesson, step);
  } finally {
    host.close();
  }
}

/** Repeats the edits of the steps that are `done`, as a failed check would advise. */
async function switchToJava(page: Page, done: readonly string[]): Promise<void> {
  const java = page.locator('button[value="java"]:visible').first();
  if ((await java.count()) === 0) return;
  await Promise.all([page.waitForEvent('load'), java.click()]);
  await reload(page);
  const { steps } = (await readLessonData(page)).lab;
  for (const { id, solution } of steps.filter((step) => done.includes(step.id)))
    await callLab(
      page,
      'perform',
      id,
      solution.filter((action) => 'edit' in action),
    );
}

/** After a reload, *Undo* is in the lab's menu. */
async function undoSolution(page: Page, id: string): Promise<Proof> {
  await page.getByRole('button', { name: /^(Options|选项)$/ }).click();
  await page.locator('[data-popup="undo"]').click();
  await page
    .locator('.checkpoint-menu')
    .getByRole('button', { name: /^(Undo this|撤销这次操作)$/ })
    .click();
  await page.getByRole('button', { name: /^(Redo|重做)$/ }).waitFor({ timeout: 120_000 });
  return { name: `${id}, undone after the upgrade`, problem: await proveOpen(labOn(page), id) };
}

/** Returns the built site of the changelog's latest release. The first call builds it from the clone's history. */
export function latestRelease(): string {
  const [, commit = ''] =
    /^## \S+ \((\w+)\)/m.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8')) ?? [];
  const cwd = join(root, '.cache', `release-${commit}`);
  if (!existsSync(join(cwd, 'dist', 'index.html'))) {
    rmSync(cwd, { recursive: true, force: true });
    run('git', ['clone', '--quiet', '--no-checkout', root, cwd]);
    run('git', ['checkout', '--quiet', commit], { cwd });
    run('npm run build', [], { cwd, shell: true, stdio: ['ignore', 'ignore', 'inherit'] });
  }
  return join(cwd, 'dist');
}
