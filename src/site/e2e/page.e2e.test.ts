import { readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type OpenPage, openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';

const lesson = '/en/01-performance/01-first-run/';
const lessons = [
  lesson,
  '/zh/01-performance/01-first-run/',
  '/zh/01-performance/02-what-changes-it/',
  '/en/01-performance/03-consumer-and-sizing/',
];
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site?.close());

describe('without script', () => {
  test('the lesson reads: steps, commands, hints, and no button that does nothing', async () => {
    const { page, context } = await site.open(lesson, { javaScriptEnabled: false });
    expect(await page.locator('h1').textContent()).toBe('A first performance test');
    expect(await page.locator('section.step').count()).toBe(5);
    expect(await page.locator('lab-command').nth(1).textContent()).toContain(
      'kafka-storage.sh format',
    );
    await page.locator('#task .step-hint summary').first().click();
    expect(await page.locator('.step-hint[open] p').first().isVisible()).toBe(true);
    expect(await page.locator('button:visible').count()).toBe(0);
    await context.close();
  });
});

test('a click on Run before the page’s modules have arrived runs the command once', async () => {
  const { page, context } = await site.open('about:blank', { serviceWorkers: 'block' });
  const modules = Promise.withResolvers();
  await context.route('**/_astro/*.js', (route) => modules.promise.then(() => route.continue()));
  await page.goto(site.origin + lesson, { waitUntil: 'commit' });
  const command = page.locator('lab-command').first();
  await command.getByRole('button', { name: 'Run' }).dblclick();
  expect(await page.evaluate('typeof lab.start')).toBe('undefined');
  modules.resolve();
  await command.getByText('Done', { exact: true }).waitFor();
  expect((await page.evaluate('lab.screen("worker1")')).match(/cd \$KAFKA_HOME/g)).toHaveLength(1);
});

describe('thinking before running', () => {
  const path = '/en/01-performance/02-what-changes-it/';
  const key = 'runs:01-performance/02-what-changes-it';

  test('a guess stands beside what the runs after it measure, also after a reload', async () => {
    const { page, context } = await site.open(path);
    // Stores runs in the lab's format. With `endedAtMs` 0, a run ended long before the guess.
    const keepRuns = (runs: readonly (readonly [string, number, number])[]) => {
      const latencyMs = { average: 1, max: 1, p50: 1, p95: 1, p99: 1, p999: 1 };
      const kept = runs.map(([command, recordsPerSecond, endedAtMs]) => {
        const figures = { records: 1, recordsPerSecond, megabytesPerSecond: 1, latencyMs };
        return { kind: 'producer', command, endedAtMs, ...figures };
      });
      const text = JSON.stringify(JSON.stringify(kept));
      return page.evaluate(
        `localStorage.setItem('${key}', ${text}); document.dispatchEvent(new CustomEvent('lab:runs'))`,
      );
    };
    const result = page.locator('.prediction [data-result]').first();
    const shows = (words: string) => result.filter({ hasText: words }).waitFor();
    await page.fill('.prediction input', 'many');
    await page.click('.prediction button');
    await shows('Enter a number');
    await page.fill('.prediction input', '10');
    await page.click('.prediction button');
    await keepRuns([
      ['batch.size=2048', 20, 0],
      ['batch.size=262144', 90, 0],
    ]);
    await shows('Your guess');
    expect(await result.textContent()).not.toContain('Measured');
    await keepRuns([
      ['batch.size=2048', 20, Date.now() + 1000],
      ['batch.size=262144', 90, Date.now() + 2000],
    ]);
    await shows('Measured4.5 times');
    await page.reload();
    await shows('Your guess10 times');
    await context.close();
  });

  test('a term is explained on focus, until Escape', async () => {
    const { page, context } = await site.open(path);
    const term = page.locator('.term').first();
    const explanation = term.locator('[role=tooltip]');
    expect(await explanation.isVisible()).toBe(false);
    await term.getByRole('button').focus();
    expect(await explanation.isVisible()).toBe(true);
    await page.keyboard.press('Escape');
    expect(await explanation.isVisible()).toBe(false);
    await context.close();
  });
});

describe('budgets', () => {
  test.for([lesson, '/zh/', '/zh/playground/'])(
    '%s needs at most 60 KB of gzipped script to respond, and nothing leaves the origin',
    async (path) => {
      const { page, context, requests, errors } = await site.open(path);
      await page.waitForSelector('html[data-offline="ready"]');
      // The page's modules and all that they import have run by this event.
      const loaded = await page.evaluate<string[]>(`performance.getEntriesByType('resource')
      .filter(({ startTime }) => startTime < performance.getEntriesByType('navigation')[0].domContentLoadedEventStart)
      .map(({ name }) => name).filter((name) => name.endsWith('.js'))`);
      const bytes = await Promise.all(loaded.map(gzippedBytes));
      expect(bytes.length).toBeGreaterThan(1);
      expect(sum(bytes)).toBeLessThan(60 * 1024);
      expect(requests.filter((url) => !url.startsWith(site.origin))).toEqual([]);
      expect(errors).toEqual([]);
      await context.close();
    },
  );

  test('nothing jumps while the page loads', async () => {
    const { page, context } = await site.open(lesson);
    expect(await layoutShift(page)).toBeLessThan(0.01);
    await context.close();
  });
});

describe.each(lessons)('%s', (path) => {
  let opened: OpenPage;
  beforeEach(async () => {
    opened = await site.open(path);
  });

  test('names its language, one h1, one main, headings without gaps', async () => {
    const { page } = opened;
    const lang = await page.locator('html').getAttribute('lang');
    expect(lang).toBe(path.startsWith('/zh') ? 'zh-CN' : 'en');
    expect(await page.locator('main').count()).toBe(1);
    const levels = await page.evaluate<number[]>(
      '[...document.querySelectorAll("h1,h2,h3,h4")].map((h) => Number(h.tagName[1]))',
    );
    expect(levels.filter((level) => level === 1)).toEqual([1]);
    for (const [at, level] of levels.entries()) {
      expect(level - (levels[at - 1] ?? 0)).toBeLessThanOrEqual(1);
    }
  });

  test('gives every control a name', async () => {
    const session = await opened.context.newCDPSession(opened.page);
    const { nodes } = await session.send('Accessibility.getFullAXTree');
    const controls = nodes.filter((node) =>
      ['button', 'link', 'tab', 'textbox', 'separator', 'combobox'].includes(
        String(node.role?.value),
      ),
    );
    expect(controls.length).toBeGreaterThan(10);
    const nameless = controls.filter((node) => !node.ignored && !node.name?.value);
    expect(nameless.map((node) => node.role?.value)).toEqual([]);
  });

  test('has ids that are unique and references that lead somewhere', async () => {
    const problems = await opened.page.evaluate<string[]>(`(() => {
      const ids = [...document.querySelectorAll('[id]')].map((e) => e.id);
      const repeated = ids.filter((id, at) => ids.indexOf(id) !== at);
      const lost = [...document.querySelectorAll('a[href^="#"]')].map((a) => a.getAttribute('href').slice(1)).filter((id) => !ids.includes(id));
      const labels = [...document.querySelectorAll('[aria-labelledby]')].map((e) => e.getAttribute('aria-labelledby')).filter((id) => !ids.includes(id));
      return [...repeated, ...lost, ...labels];
    })()`);
    expect(problems).toEqual([]);
  });

  test('does not scroll sideways, on a phone either', async () => {
    for (const width of [1440, 1024, 390, 320]) {
      await opened.page.setViewportSize({ width, height: 800 });
      const overflow = await opened.page.evaluate<number>(
        'document.documentElement.scrollWidth - innerWidth',
      );
      expect(overflow, `at ${width} px`).toBeLessThanOrEqual(0);
    }
  });
});

describe('by keyboard', () => {
  test('the first Tab offers to skip to the text', async () => {
    const { page, context } = await site.open(lesson);
    await page.keyboard.press('Tab');
    expect(await page.evaluate('document.activeElement.className')).toBe('skip-link');
    await page.keyboard.press('Enter');
    expect(await page.evaluate('document.activeElement.id')).toBe('text');
    await context.close();
  });

  test('arrow keys move the divider, and it stays where it was put', async () => {
    const { page, context } = await site.open(lesson, { viewport: { width: 1400, height: 800 } });
    await page.evaluate('lab.start()');
    const divider = page.locator('.divider');
    await divider.focus();
    const before = Number(await divider.getAttribute('aria-valuenow'));
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    expect(Number(await divider.getAttribute('aria-valuenow'))).toBe(before + 4);
    await page.reload();
    await divider.focus();
    expect(Number(await divider.getAttribute('aria-valuenow'))).toBe(before + 4);
    await context.close();
  });

  test('the appearance is switched and remembered', async () => {
    const { page, context } = await site.open(lesson, { colorScheme: 'light' });
    const ground = () =>
      page.evaluate('getComputedStyle(document.documentElement).backgroundColor');
    const light = await ground();
    await page.locator('[data-site-menu] summary').press('Enter');
    await page.getByRole('button', { name: 'Switch between light and dark' }).press('Enter');
    const dark = await ground();
    expect(dark).not.toBe(light);
    await page.reload();
    expect(await ground()).toBe(dark);
    await context.close();
  });
});

test('every page and every link of the site is there', async () => {
  const seen = new Set(['/']);
  for (const path of seen) {
    const response = await fetch(site.origin + path);
    expect(response.status, path).toBe(200);
    const html = await response.text();
    // Otherwise a Content-Security-Policy without 'unsafe-inline' would block these scripts.
    expect(html, path).not.toMatch(
      /<script(?![^>]* src=)(?![^>]*application\/json)|<[^>]*\son\w+=/,
    );
    for (const [, href = ''] of html.matchAll(/<a [^>]*href="(\/[^"#]*)/g)) seen.add(href);
  }
  expect(seen.size).toBeGreaterThanOrEqual(11);
});

test('lessons.json lists each lesson in both languages', async () => {
  const index = await (await fetch(`${site.origin}/lessons.json`)).json();
  const files = readdirSync('lessons', { recursive: true, encoding: 'utf8' });
  expect(index).toHaveLength(files.filter((path) => path.endsWith('.mdx')).length);
  expect(index).toContainEqual({
    id: '01-performance/01-first-run',
    lang: 'en',
    part: '01-performance',
    url: lesson,
    title: 'A first performance test',
    contentHash: expect.stringMatching(/^[\da-f]{12}$/),
    steps: [
      { id: 'broker', title: 'Start a broker' },
      { id: 'topic', title: 'Create the topic' },
      { id: 'first-run', title: 'Write a million records' },
      { id: 'steady', title: 'The same broker under a steady load' },
      { id: 'task', title: 'Your turn: photos' },
    ],
    machines: ['worker1'],
  });
});

async function gzippedBytes(url: string): Promise<number> {
  const response = await fetch(url);
  return gzipSync(new Uint8Array(await response.arrayBuffer())).length;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function layoutShift(page: OpenPage['page']): Promise<number> {
  // The browser reports layout shifts with the next frame.
  return page.evaluate<number>(`new Promise((resolve) => {
    let total = 0;
    const add = (entries) => { for (const e of entries) if (!e.hadRecentInput) total += e.value; };
    const observer = new PerformanceObserver((list) => add(list.getEntries()));
    observer.observe({ type: 'layout-shift', buffered: true });
    const nextFrame = () => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
    nextFrame().then(nextFrame).then(() => { add(observer.takeRecords()); resolve(total); });
  })`);
}
