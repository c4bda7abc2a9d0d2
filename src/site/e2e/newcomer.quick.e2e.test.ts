import { afterAll, beforeAll, expect, test } from 'vitest';
import { problemsOf } from '../../testing/browser/axe-problems.ts';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';

/** A newcomer uses only what the pages show. */
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test('a newcomer writes and reads the first record on the start page', async () => {
  const { page, context, errors } = await site.open('/');
  await page.getByLabel('Your first record').fill('hello');
  await page.getByRole('button', { name: 'Write' }).click();
  const read = page.getByRole('list', { name: 'What the consumer reads' }).getByRole('listitem');
  await read.getByText('hello').waitFor({ timeout: 60_000 });
  expect(await read.allInnerTexts()).toEqual(['Offset:0\thello']);
  await page.getByLabel('Your first record').fill('and again');
  await page.keyboard.press('Enter');
  await read.getByText('and again').waitFor();
  expect(await page.locator('.record-cell').allTextContents()).toEqual([
    '0hello',
    '1and again',
    '2your next line',
  ]);
  expect(errors).toEqual([]);
  expect(await problemsOf(page)).toEqual([]);
  await page.getByRole('link', { name: 'Start the first lesson' }).click();
  await page.getByRole('heading', { name: 'Your first message' }).waitFor();
  await context.close();
});
