import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';

let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site?.close());

async function open(path: string): Promise<Page> {
  return (await site.open(path)).page;
}

const nextOf = (page: Page) => page.locator('.lesson-turn .is-onward').getAttribute('href');

test('a learner chooses a route, follows it, and leaves it', async () => {
  const page = await open('/en/');
  await page.getByLabel('Route', { exact: true }).selectOption('classic');
  await page.locator('[data-resume]').getByText('How Kafka performance works').waitFor();
  await page.getByRole('link', { name: 'Start this route' }).click();
  await page.getByText('Lesson 1 of 30').waitFor();
  await page.goto(`${site.origin}/en/01-performance/06-tune-the-broker/`);
  await expect.poll(() => nextOf(page)).toBe('/en/02-monitoring/00-how-it-works/');

  await page.goto(`${site.origin}/en/`);
  await page.getByLabel('Route', { exact: true }).selectOption('Everything');
  await page.goto(`${site.origin}/en/03-kraft/05-failure-hour/`);
  expect(await nextOf(page)).toBe('/en/03-kraft/07-separate-roles/');
  await page.getByRole('link', { name: /^Elective/ }).click();
  await page.waitForURL(/06-the-metadata-log/);
});

test('the start page offers the weekend’s route, and asks once for a language', async () => {
  const page = await open('/en/');
  await page.getByRole('button', { name: 'Java', exact: true }).click();
  await page.getByRole('link', { name: /^Weekend route/ }).click();
  await page.locator('[data-route=weekend][data-chosen]').waitFor();
  await page.getByRole('link', { name: 'Start this route' }).click();
  await page.getByText('Lesson 1 of 12').waitFor();
  await page.goto(`${site.origin}/en/`);
  await page.locator('[data-route=weekend][data-chosen]').waitFor();
  expect(await page.locator('.code-language').isVisible()).toBe(false);
  await page.goto(`${site.origin}/en/04-streams/02-wordcount-dsl/`);
  expect(await page.locator('.other-code-language button:visible').allInnerTexts()).toEqual([
    'Switch to TypeScript',
  ]);
});

test('a chapter that was read counts on the start page and in the summary', async () => {
  const page = await open('/en/01-performance/00-how-it-works/');
  await page.locator('.lesson-turn').scrollIntoViewIfNeeded();
  await page.waitForFunction(() => Object.keys(localStorage).join().includes('opened:'));
  await page.goto(`${site.origin}/en/`);
  await page.getByText(/^1 of \d+ lessons done/).waitFor();
  await page.goto(`${site.origin}/en/progress/`);
  await page.getByText('Lessons completed: 1').waitFor();
  await page.getByRole('row', { name: 'How Kafka performance works – –' }).waitFor();
});

test('a change of the programs’ language keeps the reader’s place', async () => {
  const viewport = { width: 1366, height: 650 };
  const { page } = await site.open('/en/04-streams/02-wordcount-dsl/', { viewport });
  const heading = page.locator('.step h2').nth(3);
  await heading.evaluate((each) =>
    scrollBy({ top: each.getBoundingClientRect().top - 50, behavior: 'instant' }),
  );
  const { x, y } = (await page.getByRole('button', { name: 'Switch to Java' }).boundingBox())!;
  await page.mouse.click(x + 5, y + 5);
  await page.locator('html[data-code=java]').waitFor();
  await expect.poll(async () => Math.abs((await heading.boundingBox())!.y - 50)).toBeLessThan(2);
});

test('a link chooses a route, whose last lesson leads to the learner’s summary', async () => {
  const page = await open('/zh/#route-first-look');
  await page.locator('[data-route=first-look][data-chosen]').waitFor();
  await page.goto(`${site.origin}/zh/00-start/07-the-log/`);
  await expect.poll(() => nextOf(page)).toBe('/zh/progress/');
});

test.for(['en', 'zh'])('in %s, Next visits the lessons of each route in order', async (lang) => {
  const page = await open(`/${lang}/`);
  const routes = await page.evaluate(async () => {
    const walked: { listed: (string | null)[]; visited: string[] }[] = [];
    for (const list of document.querySelectorAll('.route-lessons')) {
      const listed = [...list.querySelectorAll('li a')].map((link) => link.getAttribute('href'));
      const visited: string[] = [];
      for (let url = listed[0]; url && visited.length <= listed.length;) {
        visited.push(url);
        const html = await (await fetch(url)).text();
        const turn = new DOMParser()
          .parseFromString(html, 'text/html')
          .querySelector<HTMLTemplateElement>(`[data-turn-on=${list.id.replace('route-', '')}]`);
        url = turn?.content.querySelector('[rel=next]')?.getAttribute('href');
      }
      walked.push({ listed, visited });
    }
    return walked;
  });
  expect(routes).toHaveLength(5);
  for (const { listed, visited } of routes) expect(visited).toEqual(listed);
});
