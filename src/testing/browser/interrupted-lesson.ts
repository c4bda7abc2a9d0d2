import { type Evaluating, untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { confirmingScript } from './questions.ts';

/** A page of Playwright or of `firefox.ts`. */
export interface LessonPage extends Evaluating {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  goBack(): Promise<unknown>;
  goForward(): Promise<unknown>;
  close(): Promise<unknown>;
}

/** A browser profile. */
export interface Profile<Page extends LessonPage> {
  newPage(): Promise<Page>;
}

export interface Lesson {
  /** Such as `/en/00-start/01-first-message/`. */
  readonly url: string;
  readonly steps: readonly { readonly id: string }[];
}

/** What takes a page away. Each returns the page on which the lesson continues. */
const interruptions = {
  async reload(page) {
    await page.reload();
    return page;
  },
  async 'other language'(page) {
    const before = await page.evaluate<string>('location.pathname');
    await page.evaluate(confirmingScript);
    await page.evaluate("document.querySelector('.site-tools a[hreflang]').click()");
    const isThere = `document.readyState === 'complete' && location.pathname !== '${before}'`;
    await until(page, isThere);
    return page;
  },
  async 'back and forward'(page) {
    await page.goBack();
    await page.goForward();
    // A page from the browser's cache loads again, because its machines have ended.
    await until(page, "document.readyState === 'complete' && !lab.isRunning");
    return page;
  },
  async 'closed tab'(page, profile) {
    const url = await page.evaluate<string>('location.href');
    await page.close();
    const next = await profile.newPage();
    await next.goto(url);
    return next;
  },
} satisfies Record<
  string,
  <Page extends LessonPage>(page: Page, profile: Profile<Page>) => Promise<Page>
>;

/**
 * Does a lesson's steps, and leaves the page before each one but the first. If the lesson has too
 * few steps for all interruptions, the last step comes after several. Rejects if a step fails.
 */
export async function doWithInterruptions<Page extends LessonPage>(
  profile: Profile<Page>,
  origin: string,
  { url, steps }: Lesson,
): Promise<void> {
  let page = await profile.newPage();
  await page.goto(`${origin}${url.slice(0, 4)}`);
  await page.goto(origin + url);
  const left = Object.entries(interruptions);
  for (const [at, { id }] of steps.entries()) {
    const isLast = at === steps.length - 1;
    const now = at === 0 ? [] : left.splice(0, isLast ? left.length : 1);
    for (const [, interrupt] of now) {
      await untilLabIsSaved(page);
      page = await interrupt(page, profile);
      await page.evaluate('lab.start()');
      // Waits until the cluster has started again, as a reader does.
      await page.evaluate(`lab.check('${steps[at - 1]?.id}')`);
    }
    const { passed, found } = await page
      .evaluate<Check>(`lab.solve('${id}').then(() => lab.check('${id}'))`)
      .catch((error: Error) => ({ passed: false, found: error.message }));
    if (passed) continue;
    const after = now.map(([name]) => name).join(', ');
    throw new Error(
      `${id} fails${after && ` after ${after}`}: ${found}\n${await terminalEnds(page)}`,
    );
  }
  await page.close();
}

/** Returns the last lines of each terminal, for the report of a failed step. */
export async function terminalEnds(page: Evaluating): Promise<string> {
  const screens = await page.evaluate<readonly (readonly [string, string])[]>(
    `[...document.querySelectorAll('[data-pane-tab]')].flatMap(({ dataset: { paneTab: id } }) => {
      try { return [[id, lab.screen(id)]]; } catch { return []; }
    })`,
  );
  return screens
    .flatMap(([id, text]) =>
      text
        .split('\n')
        .slice(-15)
        .map((line) => `        ${id}| ${line}`),
    )
    .join('\n');
}

interface Check {
  readonly passed: boolean;
  readonly found: string;
}

/** The call fails while the page is between two documents. */
async function until(page: Evaluating, condition: string): Promise<void> {
  while (!(await page.evaluate<boolean>(condition).catch(() => false))) await pause(50);
}

function pause(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}
