import { afterAll, expect, test } from 'vitest';
import { untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { openSite } from '../../testing/browser/open-site.ts';
import { startFrom } from '../../testing/browser/wreck-step.ts';

const site = await openSite();
afterAll(() => site.close());

const perfLesson = '/en/01-performance/01-first-run/';
const passedInBar = (page) =>
  page
    .locator('.site-progress [data-passed]')
    .evaluateAll((cells) => cells.map(({ dataset }) => dataset.stepEcho));

test('Run in a later step does the steps that it needs, and after a return waits for the broker', async () => {
  const { page } = await site.open(`${site.insecureOrigin}${perfLesson}#steady`);
  const command = page.locator('#steady lab-command').first();
  await command.locator('[data-action=run]').click();
  await command.getByRole('button', { name: 'Start from this step' }).click();
  await command.getByText('Earlier step 1 of 2: Start a broker').waitFor();
  await expect.poll(() => passedInBar(page)).toEqual(['broker', 'topic', 'steady']);

  await untilLabIsSaved(page);
  await page.reload();
  const describe = page.locator('#topic lab-command').last();
  await describe.locator('[data-action=run]').click();
  await describe.getByText('Done', { exact: true }).waitFor();
  expect(await page.evaluate('lab.screen("worker1")')).not.toContain('Connection to node');
});

test('the offer names the program that it would replace, and declining keeps it', async () => {
  const { page } = await site.open('/en/04-streams/02-wordcount-dsl/#strange');
  await page.evaluate('lab.exec("echo // mine >> ~/wordcount/WordCount.ts")');
  const command = page.locator('#strange lab-command').first();
  await command.locator('[data-action=run]').click();
  await command.getByText('solutions replace /home/learner/wordcount/WordCount.ts').waitFor();
  await command.getByRole('button', { name: 'Run anyway' }).click();
  await command.getByText('Done', { exact: true }).waitFor();
  expect(await page.evaluate('lab.exec("tail -n 1 ~/wordcount/WordCount.ts")')).toMatchObject({
    stdout: '// mine\n',
  });
});

test('a command does not run by itself with a program that the earlier steps have replaced', async () => {
  const { page } = await site.open('/en/04-streams/02-wordcount-dsl/#strange');
  await page.evaluate('lab.exec("echo // mine >> ~/wordcount/WordCount.ts")');
  const command = page.locator('#strange lab-command').first();
  await command.locator('[data-action=run]').click();
  await command.getByRole('button', { name: 'Start from this step', exact: true }).click();
  await command.getByText('The lab is ready for this step').waitFor({ timeout: 120_000 });
  expect(await command.locator('.run-badge[data-state=passed]').count()).toBe(0);
  await command.locator('[data-action=run]').click();
  await command.getByText('Done', { exact: true }).waitFor();
});

test('the offer goes away once the step’s own menu has done the earlier steps', async () => {
  const { page } = await site.open('/en/04-streams/02-wordcount-dsl/#run');
  const command = page.locator('#run lab-command').last();
  const offer = command.getByRole('button', { name: 'Run anyway' });
  await command.locator('[data-action=run]').click();
  await offer.waitFor();
  await startFrom(page, 'run');
  await offer.waitFor({ state: 'detached' });
});

test('on a phone, a wrong address leads back, reaching Run loads the lab, and a swipe scrolls the terminal', async () => {
  const phone = { viewport: { width: 390, height: 760 }, isMobile: true, hasTouch: true };
  const { page, context } = await site.open('/en/01-performance/01-frist-run/', phone);
  await page.locator('main a[href="/en/"]').waitFor();
  await page.addInitScript("localStorage.removeItem('keeps-course')");
  await page.goto(site.origin + perfLesson);
  await Promise.all([
    page.waitForRequest(/lab-app.*js/),
    page.locator('[data-action=run]').first().focus(),
  ]);
  expect(await page.evaluate('lab.isStarted')).toBe(false);

  await page.locator('[data-action=open-lab]').dispatchEvent('click');
  await page.evaluate('lab.type("worker1", "seq 200\\n")');
  const rows = page.locator('.xterm-rows', { hasText: '199' });
  await page.locator('.xterm-screen', { has: rows }).hover();
  const { y } = await rows.boundingBox();
  const input = await context.newCDPSession(page);
  for (let at = 0; at < 10; at += 1) {
    const touchPoints = [{ x: 20, y: y + 20 + 14 * at }];
    await input.send('Input.dispatchTouchEvent', {
      type: at === 0 ? 'touchStart' : 'touchMove',
      touchPoints,
    });
  }
  await rows.waitFor({ state: 'detached' });
});
