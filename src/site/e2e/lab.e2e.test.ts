import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { type OpenPage, openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';
import { pressInStep } from '../../testing/browser/step-buttons.ts';

const lesson = '/en/01-performance/01-first-run/';
/** The maximum size of all that a page loads until the first broker responds. */
const budgetBytes = 1_500_000;
/** A lab that starts waits only 5 s for it. */
const firstPrompt = /\[learner@worker1 ~\]\$/;
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite({ worksOffline: true });
});
afterAll(() => site?.close());

describe('with the network off', () => {
  let opened: OpenPage;
  beforeEach(async () => {
    opened = await site.open(lesson, { viewport: { width: 1440, height: 900 } });
    await opened.page.waitForSelector('html[data-offline="ready"]', { timeout: 90_000 });
    await opened.context.setOffline(true);
    await opened.page.getByRole('button', { name: 'Start lab' }).click();
    await opened.page.evaluate('lab.ready');
  });
  afterEach(() => {
    expect.soft(opened.errors).toEqual([]);
  });

  test('a lab starts, runs a command of the text, and fails a step that is not done', async () => {
    const { page } = opened;
    await untilScreen(page, firstPrompt);
    expect(await page.locator('[data-status]').textContent()).toBe(
      'Private window: closing it deletes your work.',
    );
    await page.locator('lab-command').first().getByRole('button', { name: 'Run' }).click();
    await untilScreen(page, /cd \$KAFKA_HOME\s+\[learner@worker1 kafka_2\.13-3\.8\.0\]\$/);
    expect(
      await page.evaluate('lab.exec("hostname; echo oops >&2; exit 3", { cwd: "/tmp" })'),
    ).toEqual({ exitCode: 3, stdout: 'worker1\n', stderr: 'oops\n' });
    expect(await page.evaluate('lab.check("broker")')).toMatchObject({
      passed: false,
      found: expect.stringMatching(/./),
    });
  });

  test('a terminal shows a flood of output to its last line, and nano opens the editor', async () => {
    const { page } = opened;
    await page.evaluate('lab.type("worker1", "clear; seq 1 200000; echo all > ~/printed\\n")');
    await expect
      .poll(() => page.evaluate('lab.exec("cat ~/printed").then((r) => r.stdout)'), {
        timeout: 60_000,
      })
      .toBe('all\n');
    await untilScreen(page, /\n199999\n200000\n/);

    await page.evaluate('lab.type("worker1", "cd; echo one > a.txt; nano a.txt\\n")');
    const editor = page.getByRole('textbox', { name: 'worker1:/home/learner/a.txt' });
    await editor.waitFor();
    await editor.press('End');
    await page.keyboard.type(' and two');
    await page.keyboard.press('Control+s');
    await expect
      .poll(() => page.evaluate('lab.exec("cat /home/learner/a.txt").then((r) => r.stdout)'))
      .toBe('one and two\n');
  });
});

describe('what Start lab loads', () => {
  test('is at most 1.5 MB gzipped up to the first broker', async () => {
    const { page, context, requests } = await site.open('about:blank', { serviceWorkers: 'block' });
    // What the page stores for offline use does not count.
    await context.route('**/prefetch.json', (route) => route.fulfill({ json: [] }));
    await page.goto(site.origin + lesson);
    await page.evaluate('lab.solve("broker").then(() => lab.check("broker"))');
    const loaded = new Set(requests.map((url) => url.replace(/\/$/, '/index.html')));
    expect(loaded.size).toBeGreaterThan(1);
    let bytes = 0;
    for (const url of loaded) {
      bytes += gzipSync(readFileSync(`dist${new URL(url).pathname}`)).length;
    }
    process.stdout.write(`up to the first broker: ${(bytes / 1024).toFixed(2)} KB\n`);
    expect(bytes).toBeLessThan(budgetBytes);
    await context.close();
  });
});

describe('on plain http from another machine', () => {
  test('the lab starts', async () => {
    const { page, context } = await site.open(`${site.insecureOrigin}${lesson}`);
    await page.evaluate('lab.start()');
    expect(await page.evaluate('isSecureContext')).toBe(false);
    await untilScreen(page, firstPrompt);
    await context.close();
  });
});

describe('a reload', () => {
  test('brings back files, passes and the broker', async () => {
    const { page, context } = await site.open(lesson);
    await page.evaluate('lab.start()');
    await page.evaluate('lab.exec("echo kept > /home/learner/notes.txt")');
    await pressInStep(page.locator('lesson-step').first(), 'solve');
    await page.locator('lesson-step[data-passed]').first().waitFor();
    await untilLabIsSaved(page);
    await page.reload();
    await page.locator('lesson-step[data-passed]').first().waitFor();
    await page.evaluate('lab.start()');
    const kept = await page.evaluate(
      'lab.exec("cat /home/learner/notes.txt").then((r) => r.stdout)',
    );
    expect(kept).toBe('kept\n');
    expect(await page.evaluate('lab.check("broker").then((r) => r.passed)')).toBe(true);
    await context.close();
  });
});

async function untilScreen(page: OpenPage['page'], pattern: RegExp): Promise<void> {
  await expect
    .poll(() => page.evaluate('lab.screen("worker1")'), { interval: 100 })
    .toMatch(pattern);
}
