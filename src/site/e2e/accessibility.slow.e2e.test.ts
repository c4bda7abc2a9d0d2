import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { problemsInBothSchemes, problemsOf } from '../../testing/browser/axe-problems.ts';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';
import { pressInStep } from '../../testing/browser/step-buttons.ts';

/** axe looks at the pages and at the lab in all its states, in light and dark. */
const lesson = '/en/01-performance/01-first-run/';
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

/** What brings the lab into each of its states, in this order. */
const states: readonly (readonly [string, (page: Page) => Promise<unknown>])[] = [
  ['before the start', (page) => page.goto(site.origin + lesson)],
  ['a running lab', (page) => page.evaluate('lab.start()')],
  [
    'a failed step',
    async (page) => {
      await page.evaluate('lab.start()');
      await page
        .locator('lesson-step')
        .first()
        .getByRole('button', { name: 'Check', exact: true })
        .click();
      await page.getByText('Not yet').waitFor();
    },
  ],
  [
    'a passed step, with its terminal tab',
    async (page) => {
      await pressInStep(page.locator('lesson-step').first(), 'solve');
      await page.locator('lesson-step[data-passed]').first().waitFor();
    },
  ],
  [
    'a busy terminal',
    async (page) => {
      await page.evaluate("lab.type('worker1', 'sleep 1000\\n')");
      await page.waitForFunction("lab.screen('worker1').endsWith('sleep 1000')");
      await page.getByRole('button', { name: 'Run in worker1' }).first().click();
      await page.getByText('is busy with').waitFor();
    },
  ],
  ['the editor', (page) => page.evaluate("lab.openFile('worker1', '/home/learner/a.txt')")],
  [
    'the cluster panel',
    async (page) => {
      await page.evaluate('lab.showPane("cluster")');
      await page.getByText('leads the quorum').waitFor();
    },
  ],
  [
    'the frames panel',
    async (page) => {
      await page.evaluate('lab.showPane("frames")');
      await page.evaluate("lab.exec('kafka-topics.sh --bootstrap-server worker1:9092 --list')");
      await page.getByRole('row', { name: 'Metadata' }).first().click();
    },
  ],
  [
    'the preview',
    async (page) => {
      await page.evaluate('lab.showPane("preview")');
      await page.getByText('No server responds').waitFor();
    },
  ],
  [
    'the options',
    async (page) => {
      await page.getByRole('button', { name: 'Options' }).click();
      await page.getByRole('dialog', { name: 'Options' }).waitFor();
    },
  ],
  [
    'machines that are back',
    async (page) => {
      await untilLabIsSaved(page);
      await page.reload();
      const message = page.locator('[data-notes]', { hasText: 'Your machines are back' });
      // The message stays while it has the focus.
      await Promise.all([message.getByRole('button').last().focus(), page.evaluate('lab.start()')]);
    },
  ],
];

test('axe finds nothing in the lab, in light and dark', async () => {
  const viewport = { width: 1440, height: 900 };
  const { page, context } = await site.open('about:blank', { viewport });
  const found: Record<string, readonly string[]> = {};
  for (const [name, enter] of states) {
    await enter(page);
    found[name] = await problemsInBothSchemes(page);
  }
  const problems = Object.entries(found).filter(([, each]) => each.length > 0);
  expect(Object.fromEntries(problems)).toEqual({});
  await context.close();
});

test.for([
  ['en', 'light', 1366],
  ['zh', 'dark', 390],
] as const)(
  'axe finds nothing around the lessons: %s, %s, %i px',
  async ([lang, colorScheme, width]) => {
    const { page, context } = await site.open('/', {
      colorScheme,
      viewport: { width, height: 650 },
    });
    for (const path of ['', 'playground/', 'commands/', 'settings/', 'progress/', 'glossary/']) {
      await page.goto(`${site.origin}/${lang}/${path}`);
      expect(await problemsOf(page), path).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth'), path).toBeLessThanOrEqual(
        width,
      );
    }
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill('lag');
    await page.getByRole('dialog').getByRole('option').first().waitFor();
    expect(await problemsOf(page), 'the search').toEqual([]);
    await page.goto(site.origin + lesson.replace('/en/', `/${lang}/`));
    await page.click('[data-site-menu] summary');
    expect(await problemsOf(page), 'the menu').toEqual([]);
    await context.close();
  },
);

test('axe finds nothing on a phone, in light and dark', async () => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const { page, context } = await site.open(lesson, phone);
  expect(await problemsInBothSchemes(page), 'the text').toEqual([]);
  const command = page.locator('lab-command').first();
  await command.getByRole('button', { name: 'Run in worker1' }).click();
  await command.getByText('Done', { exact: true }).waitFor();
  expect(await problemsInBothSchemes(page), 'output in the text').toEqual([]);
  await command.getByRole('button', { name: 'Open lab' }).click();
  expect(await problemsInBothSchemes(page), 'the open sheet').toEqual([]);
  await page.evaluate('lab.showPane("frames")');
  await page.getByText('No requests yet').waitFor();
  await page.evaluate("lab.openFile('worker1', '/home/learner/a.txt')");
  await page.getByRole('textbox', { name: 'a.txt' }).waitFor();
  expect(await problemsInBothSchemes(page), 'the editor in place of a panel').toEqual([]);
  await context.close();
});
