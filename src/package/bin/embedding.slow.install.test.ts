import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { launchChromium } from '../../testing/browser/chromium.ts';
import { examplesIn, packTarball, UserProject } from '../testing/user-project.ts';

const site = new UserProject();
const examples = examplesIn('WRITING.md', '## A lab in your own site');
const config = examples['astro.config.mjs'];
const built = (path) => readFileSync(join(site.folder, 'dist', path), 'utf8');
const code = '\n```js\nconst price = 12;\n```\n';

beforeAll(async () => {
  const guide = examplesIn('WRITING.md');
  const lesson = 'lessons/01-basics/02-keys';
  site.write({
    ...examples,
    [`${lesson}/lab.yaml`]: `${guide[`${lesson}/lab.yaml`]}packages: [zod]\n`,
    [`${lesson}/en.mdx`]: guide[`${lesson}/en.mdx`] + code,
    'package.json': '{ "type": "module" }',
    'src/content.config.ts': `import { defineCollection } from 'astro:content';
      import { docsLoader } from '@astrojs/starlight/loaders';
      import { docsSchema } from '@astrojs/starlight/schema';
      export const collections = { docs: defineCollection({ loader: docsLoader(), schema: docsSchema() }) };`,
  });
  await site.run(
    `npm install --no-prefer-offline "${await packTarball()}" astro@7 @astrojs/starlight@0.43 @astrojs/mdx@8 esbuild zod@4 node@24`,
  );
});
afterAll(() => site.remove());

async function solveLabAt(url) {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(url);
  const frame = page.frameLocator('iframe[title=Keys]');
  await frame
    .locator('html')
    .evaluate(
      () =>
        document.readyState === 'complete' ||
        new Promise((loaded) => addEventListener('load', loaded)),
    );
  await frame.getByRole('button', { name: /^Run/ }).click();
  await expect
    .poll(() => frame.locator('html').evaluate(() => lab.check('keyed')), { timeout: 120_000 })
    .toMatchObject({ passed: true });
  expect(await frame.locator('.site-name').isVisible()).toBe(false);
  const keyword = frame.locator('pre', { hasText: 'const price' }).getByText('const').first();
  expect(await keyword.evaluate((token) => getComputedStyle(token).color)).toBe(
    'rgb(106, 58, 156)',
  );
  return { page, frame };
}

test.each([
  ['after', config],
  ['before', config.replace('})],', '})].reverse(),')],
])('%s Starlight, its pages stay as they are and show a lab', async (_, text) => {
  site.write({ 'astro.config.mjs': text });
  expect(await site.run('astro build')).not.toMatch(/collision|conflict/);
  expect(built('404.html')).toContain('Handbook');
  expect(built('_headers')).not.toContain('require-corp');
  const { found } = await site.start('brokerlab serve --port 0', /http:\S+/);
  const { page, frame } = await solveLabAt(found);
  await page.locator('.starlight-aside').getByText('runs in your browser').waitFor();
  const [prose, lab] = await Promise.all(
    ['#text', '#lab'].map((id) => frame.locator(id).boundingBox()),
  );
  expect(prose.x + prose.width).toBeLessThanOrEqual(lab.x + 1);
  const search = `import('/pagefind/pagefind.js').then((it) => it.search('partition'))`;
  expect(await page.evaluate(`${search}.then(({ results }) => results.length)`)).toBe(1);
  await page.getByRole('banner').getByRole('combobox').selectOption('dark');
  await frame.locator('html[data-appearance=dark]').waitFor();
});

test('the lab also works on Starlight’s development server', async () => {
  site.write(examples);
  const port = await freePort();
  await site.start(`astro dev --port ${port}`, /watching for/);
  await solveLabAt(`http://localhost:${port}/`);
});

test('Starlight keeps the home page of each locale, whose lab has that language', async () => {
  const locales = "locales: { root: { label: 'English', lang: 'en' }, de: { label: 'Deutsch' } }";
  site.write({
    'astro.config.mjs': config
      .replace("'Handbook'", `$&, ${locales}`)
      .replace("'Kafka labs'", "$&, languages: ['en', 'de']"),
  });
  await site.run('astro build');
  expect(built('de/index.html')).toContain('<iframe src="/de/01-basics/02-keys/"');
});

test('a plain Astro site keeps its code colours, and a misspelled lesson fails its build', async () => {
  const home = (id) =>
    `---\nimport Lab from 'brokerlab/components/Lab.astro';\n---\n<Lab lesson="${id}" />`;
  site.write({
    'astro.config.mjs': config
      .replace(/starlight\(.*?\), /, '')
      .replace('integrations', "srcDir: 'plain', $&"),
    'plain/pages/index.astro': home('01-basics/02-kyes'),
    'plain/pages/code.md': code,
  });
  expect(await site.run('astro build', 1)).toContain('Did you mean "01-basics/02-keys"?');
  site.write({ 'plain/pages/index.astro': home('01-basics/02-keys') });
  await site.run('astro build');
  expect(built('code/index.html')).toContain('github-dark');
  await solveLabAt((await site.start('brokerlab serve --port 0', /http:\S+/)).found);
});
