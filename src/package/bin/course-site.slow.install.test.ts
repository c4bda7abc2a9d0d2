import { once } from 'node:events';
import { cpSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import sirv from 'sirv';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { startStandIn } from '../../lab/testing/web-container/stand-in.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { licencesFile } from '../integration/bundles/licences.ts';
import { anotherProject, openPage } from '../testing/for-one-test.ts';
import { guideCourse, packTarball, UserProject } from '../testing/user-project.ts';

const project = new UserProject();
const course = new UserProject();

beforeAll(async () => {
  await project.run(`npm init -y && npm install "${await packTarball()}"`);
  await project.run(`brokerlab new "${course.folder}"`);
  await course.run('npm install zod@4');
});
afterAll(() => project.remove());
afterAll(() => course.remove());

test('the development server runs a lesson that is added later, with its picture and a typed package', async () => {
  const port = await freePort();
  await course.start(`env BASE_PATH=/dev/ astro dev --port ${port}`, /watching for/);
  const url = `http://localhost:${port}/dev/en/02-later/01-copy/`;
  const status = async () => (await fetch(url)).status;
  expect(await status()).toBe(404);

  const draft = anotherProject();
  const read = (name) =>
    readFileSync(join(course.folder, 'lessons/01-basics/01-first-topic', name));
  draft.write({
    '01-copy/lab.yaml': `${read('lab.yaml')}packages: [zod]\neditorFiles: [/home/learner/a.ts]\n`,
    '01-copy/en.mdx': `${read('en.mdx')}\n![The lab](./lab.png)\n\n<File path="/home/learner/a.ts" />\n`,
    '01-copy/lab.png': readFileSync(join(projectRoot, 'docs/lab-light.png')),
    '01-copy/_files/all/home/learner/a.ts':
      "import { z } from 'zod';\nconst mistyped: string = z.number().parse(7);\nconsole.log(mistyped);\n",
  });
  const part = join(course.folder, 'lessons/02-later');
  renameSync(draft.folder, part);
  onTestFinished(() => rmSync(part, { recursive: true }));
  await expect.poll(status).toBe(200);

  const page = await openPage('about:blank');
  // A late report of the file watcher must not reload the page.
  await page.routeWebSocket(/./, () => undefined);
  await page.goto(url);
  const picture = await fetch(await page.getByAltText('The lab').evaluate(({ src }) => src));
  expect(picture.headers.get('content-type')).toBe('image/webp');
  expect(await page.evaluate('lab.solve("write").then(() => lab.check("write"))')).toMatchObject({
    passed: true,
  });
  expect(await page.evaluate('lab.exec("node a.ts | jq .+1")')).toMatchObject({ stdout: '8\n' });
  await page.getByRole('article').getByRole('button', { name: 'Open in the editor' }).click();
  await expect
    .poll(() => page.locator('.cm-lintRange-error').allTextContents())
    .toEqual(['mistyped']);
});

test('a new course with the guide’s lesson passes its check, and works below a path on a file server, also offline', async () => {
  const checks = 'lessons/01-basics/02-keys/checks.ts';
  const { [checks]: typedChecks, ...examples } = guideCourse();
  const lab = 'lessons/01-basics/02-keys/lab.yaml';
  const mistyped = examples[lab].replace('kafka-topics.sh', 'kafka-topic.sh');
  course.write({ ...examples, [lab]: `${mistyped}downloads: [efak-web-3.0.2-bin.tar.gz]\n` });
  expect(await course.run('npm run build', 1)).toMatch(
    /02-keys.lab\.yaml:8: start\.2: exited with code 127/,
  );
  course.write({
    [lab]: examples[lab].replace('checks:\n', '$&      keyed: {code: allKeyed, with: prices}\n'),
    [checks]: typedChecks.replace('await ', '').replace(': pass()', ': true'),
  });
  const mistakes = await course.run('npm run build', 1);
  expect(mistakes).toContain(`${checks}:5: Property 'find' does not exist on type 'Promise<`);
  expect(mistakes).toContain(`${checks}:3: allKeyed must return pass(), fail() or wait()`);
  expect(mistakes).toContain(`${checks}:6: en.mdx has no findings.no-key`);
  const text = 'lessons/01-basics/02-keys/en.mdx';
  course.write({
    [lab]: examples[lab].replace('checks:\n', '$&      keyed: {code: allKeyed, with: prices}\n'),
    [checks]: typedChecks,
    'lessons/01-basics/04-next/en.mdx': '---\ndraft: true\n---\n<Unfinished',
    [text]: examples[text]
      .replace('checks:\n', '$&      keyed: All records have a key.\n')
      .replace('steps:\n', 'findings: {empty: No records., no-key: No key.}\n$&')
      .concat('\n\n![Logo](/logo.svg) [Back](../01-first-topic/en.mdx) [Terms](/en/glossary/)\n'),
    'public/logo.svg': '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"/>',
    'lessons/02-rtl/01-keys/ar.mdx': examples[text].replace(
      'Write a record with a key',
      'اكتب سجلاً',
    ),
    'lessons/02-rtl/01-keys/lab.yaml': examples[lab],
    'brand.css': '.prose h1 { font-style: italic }',
    'astro.config.mjs': examples['astro.config.mjs'].replace(
      "['en'],",
      `['en', 'de', 'ar'], webContainerApiKey: 'our-key',
      texts: { de: { 'playground.startEfak': 'EFAK starten', 'efak.logIn': '"Anmelden" <b>' } },
      logo: 'logo.svg', customCss: ['./brand.css'],
      accent: { light: '#1d4ed8', dark: '#93c5fd' }, editUrl: 'https://127.0.0.1/edit/',
      head: [{ tag: 'meta', attrs: { name: 'robots', content: 'noindex' } }],`,
    ),
  });
  expect(await course.run('BASE_PATH=/course/ brokerlab check 01-basics')).toContain(
    '10 steps passed, 0 failed',
  );

  const www = join(course.folder, 'www');
  cpSync(join(projectRoot, 'dist'), www, { recursive: true });
  cpSync(join(course.folder, '.astro', 'check'), join(www, 'course'), { recursive: true });
  expect(readFileSync(join(www, 'course', licencesFile), 'utf8')).toContain('===== kafkajs ');
  const server = createServer(sirv(www)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const lessonAt = (base) => `http://localhost:${port}${base}/en/00-start/01-first-message/`;
  const { port } = server.address();
  const page = await openPage(lessonAt(''));
  await page.evaluate('lab.exec("echo mine > notes.txt; sleep 2")');
  await page.goto(lessonAt('/course'));
  await page.evaluate('lab.start()');
  await page.waitForSelector('html[data-offline=ready]', { timeout: 120_000 });
  server.close().closeAllConnections();
  await page.reload();
  expect(await page.evaluate('lab.exec("cat notes.txt")')).toMatchObject({ exitCode: 1 });
  expect(await page.evaluate('lab.solve("broker").then(() => lab.check("broker"))')).toMatchObject({
    passed: true,
  });

  await page.goto(`http://localhost:${port}/course/en/01-basics/00-welcome/`);
  await page.locator('pre', { hasText: 'z.object' }).waitFor();
  expect(await page.locator('[data-action=open-lab], a[href*="/drills/"]').count()).toBe(0);

  await page.goto(`http://localhost:${port}/course/`);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('record with a key');
  await page.getByRole('option', { name: 'Write a record with a key' }).click();
  await page.waitForURL('**/course/en/01-basics/02-keys/#keyed');
  await page.goto(`http://localhost:${port}/course/en/playground/`);
  expect(await page.evaluate('lab.exec("node orders/producer.js")')).toMatchObject({ exitCode: 0 });
  const usesZod = `lab.exec("node -p \\"require('zod').number().parse(7)\\"")`;
  await page.goto(`http://localhost:${port}/course/en/01-basics/03-orders/`);
  expect(await page.evaluate(usesZod)).toMatchObject({ stdout: '7\n' });
  expect(await page.evaluate('lab.exec("npm install zod@4")')).toMatchObject({
    stdout: "up to date\nThis tab has kafkajs, brokerlab/streams, zod and Node's common modules.\n",
  });

  // Only the learner's language is stored for offline use.
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  await page.goto(`http://localhost:${port}/course/de/01-basics/02-keys/`);
  await page.locator('article[lang=en]').getByText('has not been translated').waitFor();
  const edit = 'a[href="https://127.0.0.1/edit/lessons/01-basics/02-keys/en.mdx"]';
  const style = (selector, name) =>
    page.$eval(selector, (it, key) => getComputedStyle(it)[key], name);
  expect([await style(edit, 'color'), await style('h1', 'fontStyle')]).toEqual([
    'rgb(29, 78, 216)',
    'italic',
  ]);
  expect(await page.locator('img[src="/course/logo.svg"], meta[name=robots]').count()).toBe(3);

  await page.goto(`http://localhost:${port}/course/ar/02-rtl/01-keys/`);
  expect(await style('article', 'direction')).toBe('rtl');

  const standIn = await startStandIn();
  onTestFinished(standIn.close);
  const { found } = await course.start(
    'brokerlab serve --port 0 --site .astro/check',
    /http:[^\s]+:\d+/,
  );
  await page.goto(`${found}/course/de/playground/`);
  await page.locator('summary', { hasText: 'EFAK' }).click();
  await page.getByRole('button', { name: 'EFAK starten' }).click();
  const efak = page.frameLocator('[data-lab-panel] iframe').locator('html[lang=de]');
  await efak.getByRole('button', { name: '"Anmelden" <b>' }).waitFor();
  await efak.getByLabel('Password').waitFor();

  await page.addInitScript(standIn.initScript);
  await page.goto(`${found}/course/en/00-start/01-first-message/?runtime=webcontainer`);
  expect(await page.evaluate('lab.start().then(() => lab.provider)')).toBe('webcontainer');
  expect(await page.locator('iframe[src*="client_id=our-key"]').count()).toBe(1);
});
