import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { startServerProcess } from '../../class/testing/server-process.ts';
import { untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { launchChromiumProfile } from '../../testing/browser/chromium.ts';
import { openSite } from '../../testing/browser/open-site.ts';
import { skipPrefetch } from '../../testing/browser/skip-prefetch.ts';
import { pressInStep } from '../../testing/browser/step-buttons.ts';

const site = await openSite();
afterAll(() => site.close());

/**
 * A profile is Playwright's `storageState({ indexedDB: true, opfs: true })` after two steps and a file on that release's site.
 * It lacks the ballast, 16 MiB of random bytes that only reserve space.
 */
function profileOf(release, origin) {
  const stored = JSON.parse(
    gunzipSync(readFileSync(new URL(`testdata/profile-${release}.json.gz`, import.meta.url))),
  );
  return { ...stored, origins: stored.origins.map((each) => ({ ...each, origin })) };
}

/** Uses an ordinary profile, because a private window stores a lab's blocks elsewhere. */
async function openWith(release, path, origin = site.origin) {
  const context = await launchChromiumProfile('', { serviceWorkers: 'block' });
  await context.setStorageState(profileOf(release, origin));
  await skipPrefetch(context);
  const page = await context.newPage();
  await page.goto(origin + path);
  onTestFinished(() => context.close());
  const passed = page.locator('lesson-step', {
    has: page.locator('[data-step-state]', { hasText: 'passed' }),
  });
  const ticks = () => passed.evaluateAll((steps) => steps.map(({ dataset }) => dataset.step));
  const exec = async (line) => (await page.evaluate((it) => lab.exec(it), line)).stdout;
  return { page, exec, expectTicks: (ids) => expect.poll(ticks).toEqual(ids) };
}

test('a profile of f26e2fe shows its ticks and files, and its removed steps are still known', async () => {
  const { page, exec, expectTicks } = await openWith(
    'f26e2fe',
    '/en/03-kraft/01-from-zookeeper/#config',
  );
  await expectTicks(['topic']);
  expect(await page.locator('#config, #broker').count()).toBe(2);
  expect(await exec('cat notes.txt')).toBe('我的笔记\n');
  expect(await page.evaluate('lab.solve("broker").then(() => lab.check("broker"))')).toMatchObject({
    passed: true,
  });
  await page.goto(`${site.origin}/en/`);
  await page.getByText(/^1 of \d/).waitFor();
});

test('a profile of 999e0cc shows its ticks, files and records, also after more work and a reload', async () => {
  const { page, exec, expectTicks } = await openWith('999e0cc', '/en/01-performance/01-first-run/');
  await expectTicks(['broker', 'topic']);
  const read =
    'kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic test --partition 0 --offset 0 --max-messages 1';
  expect(await exec(`echo new > other.txt; ${read}`)).toBe('你好\n');
  await page.reload();
  await expectTicks(['broker', 'topic']);
  expect(await exec('cat notes.txt')).toBe('我的笔记\n');
});

test.for(['f787ccfa', 'aae22b18', '3c1790eb'])(
  'a profile of %s shows its ticks, files, records and unsaved text',
  async (release) => {
    const { page, exec, expectTicks } = await openWith(release, '/en/01-performance/01-first-run/');
    await expectTicks(['broker', 'topic']);
    const read =
      'kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic test --partition 0 --offset 0 --max-messages 1';
    expect(await exec(`cat notes.txt; ${read}`)).toBe('我的笔记\n你好\n');
    await page.evaluate("lab.openFile('worker1', '/home/learner/notes.txt')");
    await page.locator('.cm-content', { hasText: '未保存' }).waitFor();
  },
);

test('a progress file of f787ccfa is imported with its ticks and files', async () => {
  const { page, context } = await site.open('/en/progress/');
  onTestFinished(() => context.close());
  await page
    .getByLabel('Choose an exported file')
    .setInputFiles(`${import.meta.dirname}/testdata/progress-f787ccfa.json`);
  await page.getByText('Imported steps: 2. Imported files: 1.').waitFor();
});

test('a profile of 0.5.0 has its work in a lesson whose directory differs from its id', async () => {
  const { exec, expectTicks } = await openWith('3c1790eb', '/en/04-streams/06-state/');
  await expectTicks(['count']);
  expect(await exec('cat ~/notes.txt')).toBe('状态\n');
});

test.for([
  ['6187d5de', site.origin, ['broker', 'topic']],
  ['6187d5de-http', site.insecureOrigin, ['broker', 'topic']],
  ['005d944e', site.origin, ['broker']],
  ['005d944e-http', site.insecureOrigin, ['broker']],
])('the profile %s has its work, also the records in blocks', async ([release, origin, ticks]) => {
  const { page, exec, expectTicks } = await openWith(
    release,
    '/en/01-performance/01-first-run/',
    origin,
  );
  await expectTicks(ticks);
  const read = 'kafka-console-consumer.sh --bootstrap-server worker1:9092 --partition 0 --offset 0';
  expect(await exec(`cat notes.txt; ${read} --topic test --max-messages 1`)).toBe(
    '我的笔记\n你好\n',
  );
  expect(await exec(`${read} --topic large --max-messages 3000 | wc -c`)).toBe('3000000\n');
  await page.evaluate("lab.openFile('worker1', '/home/learner/notes.txt')");
  await page.locator('.cm-content', { hasText: '未保存' }).waitFor();
});

test('a lab of 0.7.0 has no checkpoints, but can use all four kinds of help', async () => {
  const { page, exec } = await openWith('005d944e', '/en/01-performance/01-first-run/#steady');
  const bar = page.locator('#steady lesson-step');
  const hasLarge = 'kafka-topics.sh --bootstrap-server worker1:9092 --list | grep -c large';
  expect(await exec(hasLarge)).toBe('1\n');
  await pressInStep(bar, 'hint');
  await bar.locator('.step-open-hint').waitFor();
  await pressInStep(bar, 'solve');
  await bar.getByText('Passed', { exact: true }).waitFor({ timeout: 90_000 });
  const earlier = page.locator('#topic lesson-step');
  await pressInStep(earlier, 'start');
  await earlier.getByText('The machines are new').waitFor({ timeout: 90_000 });
  expect(await exec(`${hasLarge}; head -n 1 notes.txt`)).toBe('0\n我的笔记\n');
  await earlier.getByRole('button', { name: 'Undo' }).click();
  await earlier.locator('[data-result]:not([data-outcome=running])').waitFor({ state: 'attached' });
  expect(await exec(hasLarge)).toBe('1\n');
  await page.evaluate("lab.openFile('worker1', '/home/learner/notes.txt')");
  await page.getByRole('button', { name: 'More actions for notes.txt' }).click();
  await page.getByRole('button', { name: 'Restore my version' }).last().click();
  await expect.poll(() => exec('cat notes.txt')).toBe('第一稿');
});

test('a profile of 0.7.0 has the earlier version of a file, and the text that another tab displaced', async () => {
  const { page } = await openWith('005d944e', '/en/progress/');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download files' }).click();
  const files = unzipSync(readFileSync(await (await saving).path()));
  expect(Object.values(files).map((bytes) => strFromU8(bytes))).toEqual(
    expect.arrayContaining(['第一稿', '我的笔记\n另一个标签页', '我的笔记\n未保存']),
  );
});

test('a half-done tour of 0.7.0 has its three nodes, its counts and the learner’s own topic', async () => {
  const { page, exec, expectTicks } = await openWith('005d944e-tour', '/en/09-tour/01-one-hour/');
  await expectTicks(['configure']);
  const read = 'kafka-console-consumer.sh --bootstrap-server worker1:9092 --partition 0 --offset 0';
  await expect.poll(() => exec(`${read} --topic mine --max-messages 1`)).toBe('你好\n');
  for (const step of ['start', 'count'])
    await expect
      .poll(() => page.evaluate((id) => lab.check(id), step))
      .toMatchObject({ passed: true });
});

test('a lab of 0.8.0 keeps its language, marks, checkpoints, history and Undo', async () => {
  const { page, exec, expectTicks } = await openWith(
    '1bdd54f9',
    '/en/04-streams/02-wordcount-dsl/',
  );
  const inApp = (work) => page.evaluate(`lab.constructor.appOf(lab).then((app) => app.${work})`);
  const program = () => exec('cat wordcount/WordCount.java');
  const solution = 'Materialized.as("counts")';
  await expectTicks(['topics', 'run', 'group']);
  expect(await inApp('lessonLab.state')).toMatchObject({
    passed: ['topics', 'run', 'group'],
    aided: ['group'],
    language: 'java',
  });
  expect((await inApp('checkpoints.list()')).flatMap(({ step }) => step ?? [])).toEqual([
    'group',
    'run',
    'topics',
  ]);

  // The learner has edited the solution's text, and 0.8.0 stored no marks with a file.
  const bar = page.locator('#group lesson-step');
  const before = await program();
  expect(before).toContain(solution);
  await pressInStep(bar, 'start');
  await bar.getByText('Ready', { exact: true }).waitFor({ timeout: 120_000 });
  expect(await program()).toBe(before);
  expect(await inApp("lessonLab.isAided('group')")).toBe(false);

  for (const _ of ['this redo', 'the restore in 0.8.0']) await inApp("help.walk('undo')");
  expect(
    await exec('kafka-topics.sh --bootstrap-server worker1:9092 --list; cat notes.txt'),
  ).toMatch(/diary.*我的笔记/s);
  expect(await inApp("lessonLab.isAided('group')")).toBe(true);
  await inApp("help.walk('undo')");
  expect(await program()).toMatch(/^\/\/ my first attempt/);
});

test('a lab of 0.9.0 keeps its marks, checkpoints, history and Undo', async () => {
  const { page, exec, expectTicks } = await openWith(
    '5d8073b3',
    '/en/04-streams/02-wordcount-dsl/',
  );
  const inApp = (work) => page.evaluate(`lab.constructor.appOf(lab).then((app) => app.${work})`);
  const program = () => exec('cat wordcount/WordCount.java');
  await expectTicks(['topics', 'run', 'group']);
  expect(await program()).toMatch(/Materialized.as\("counts"\).*a remark/s);
  expect((await inApp('checkpoints.list()')).flatMap(({ step }) => step ?? [])).toEqual([
    'group',
    'run',
    'topics',
  ]);
  // The broker's data and the unpacked release are no work of the learner.
  const listed = (await inApp('sandbox.listFiles([])')).map(({ id }) => id);
  expect(listed.filter((id) => /kraft-combined-logs|kafka_2.13-3.9.0\//.test(id))).toEqual([
    'worker1/home/learner/kafka_2.13-3.9.0/config/server.properties',
  ]);

  const bar = page.locator('#group lesson-step');
  await pressInStep(bar, 'start');
  await page.getByRole('button', { name: 'Remove the solution' }).click();
  await bar.getByText('has your code from before the solution').waitFor({ timeout: 120_000 });
  expect(await program()).toMatch(/^\/\/ my first attempt/);
  expect(await program()).not.toContain('Materialized.as');
  expect(await inApp("lessonLab.isAided('group')")).toBe(false);
  expect(await exec('cat notes.txt mine/notes.txt')).toBe('我的笔记\nmine\n');

  await inApp("help.walk('undo')");
  expect(await inApp("lessonLab.isAided('group')")).toBe(true);
  await inApp("help.walk('undo')");
  expect(await inApp('lessonLab.state')).toMatchObject({ passed: ['topics', 'run'], aided: [] });
  expect(await program()).toMatch(/^\/\/ my first attempt/);
});

test('a lab of 0.10.0 keeps its records, perf runs, checkpoints and history', async () => {
  const { page, exec, expectTicks } = await openWith(
    '0cad571a',
    '/en/01-performance/01-first-run/',
    site.insecureOrigin,
  );
  const inApp = (work) => page.evaluate(`lab.constructor.appOf(lab).then((app) => app.${work})`);
  await expectTicks(['broker', 'topic']);
  const read = 'kafka-console-consumer.sh --bootstrap-server worker1:9092 --partition 0 --offset 0';
  expect(await exec(`cat ~/notes.txt; ${read} --topic test --max-messages 1`)).toBe(
    '我的笔记\n你好\n',
  );
  expect(await exec('kafka-get-offsets.sh --bootstrap-server worker1:9092 --topic test')).toBe(
    'test:0:501\n',
  );
  expect((await inApp('checkpoints.list()')).flatMap(({ step }) => step ?? [])).toEqual([
    'topic',
    'broker',
  ]);
  expect(await page.locator('[data-status]').textContent()).toContain('Your work is saved.');
  await page.evaluate("lab.showPane('performance')");
  await expect.poll(() => page.locator('.perf-results tbody tr').count()).toBe(2);

  await page.goto(`${site.insecureOrigin}/en/09-tour/01-one-hour/`);
  const settings = '/opt/kafka_2.13-3.8.0/config/kraft/server.properties';
  const nodeId = () => exec(`ssh worker2 grep ^node.id ${settings}`);
  expect(await nodeId()).toBe('node.id=2\n');
  await page.evaluate(`lab.openFile('worker2', '${settings}')`);
  await page.getByRole('button', { name: /^More actions for .*server.properties/ }).click();
  await page.getByRole('button', { name: 'Restore my version' }).last().click();
  await expect.poll(nodeId).toBe('node.id=1\n');
});

/** The runs are two typed ones, with `acks=1` and `acks=all`, and a sweep of `batch.size` over 8192 and 131072. */
test('a lab of 0.11.0 keeps its records, perf runs and checkpoints, and its playground what happened', async () => {
  const { page, exec, expectTicks } = await openWith(
    'a67d3da6',
    '/en/01-performance/01-first-run/',
    site.insecureOrigin,
  );
  const inApp = (work) => page.evaluate(`lab.constructor.appOf(lab).then((app) => app.${work})`);
  await expectTicks(['broker']);
  const server = '--bootstrap-server worker1:9092';
  const read = `kafka-console-consumer.sh ${server} --from-beginning --max-messages 1`;
  expect(await exec(`cat ~/notes.txt; ${read} --topic test`)).toBe('我的笔记\n你好\n');
  expect(await exec(`kafka-get-offsets.sh ${server} --topic test`)).toBe('test:0:601\n');
  expect((await inApp('checkpoints.list()')).flatMap(({ step }) => step ?? [])).toEqual([
    'topic',
    'broker',
  ]);
  await page.evaluate("lab.showPane('performance')");
  const runs = () => page.evaluate("lab.samplePane('performance').then(({ runs }) => runs)");
  await expect.poll(runs).toHaveLength(4);
  const cells = (look) => page.locator(`.perf-results tbody ${look}`).allTextContents();
  await expect
    .poll(() => cells('th'))
    .toEqual([
      '1. acks=1, --topic test',
      expect.stringMatching(/^2\. acks=all/),
      expect.stringMatching(/^3\. .*batch.size=8192/),
      expect.stringMatching(/^4\. batch.size=131072/),
    ]);
  expect(await cells('.perf-megabytes')).toEqual(
    (await runs()).map((run) => (run.state ? '–' : run.megabytesPerSecond.toFixed(2))),
  );

  await page.goto(`${site.insecureOrigin}/en/playground/`);
  await page.waitForFunction(() => window.lab?.start);
  expect(await exec(`${read} --topic parcels`)).toBe('包裹\n');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('dialog').getByText('--create --topic parcels').waitFor();
  await page.getByRole('dialog').getByText('echo 包裹').waitFor();
});

/** The lab has stopped after an acknowledgement and before its next save, so only the journal has the second record. */
test('a lab of 0.12.0 has the record in its journal, also after its next save', async () => {
  const path = '/en/01-performance/01-first-run/';
  const { page, exec } = await openWith('0.12.0-journal', path, site.insecureOrigin);
  const read =
    'kafka-console-consumer.sh --bootstrap-server worker1:9092 --topic test --from-beginning --max-messages 2 --timeout-ms 30000';
  expect(await exec(`cat ~/notes.txt; ${read}`)).toBe('我的笔记\n你好\n已确认\n');
  await untilLabIsSaved(page);
  await page.reload();
  expect(await exec(read)).toBe('你好\n已确认\n');
});

/**
 * The archive is the profile's class, which stopped while Learner 2 worked on. The outbox has an unaided pass, a solution
 * that forfeits points, an aided pass, a question, a submission with `answer.txt`, and a solved drill.
 */
test('the unsent messages of 0.10.0 reach their class', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'brokerlab-class-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));
  execFileSync('tar', ['xzf', `${import.meta.dirname}/testdata/profile-0cad571a-class.tar.gz`], {
    cwd,
  });
  const server = await startServerProcess(join(cwd, 'data'));
  onTestFinished(() => server.kill());
  const origin = `http://lab.test:${server.port}`;
  const { page } = await openWith('0cad571a', '/en/', origin);
  await page.getByText('In class as').waitFor();
  await page.waitForFunction(() => !Object.keys(localStorage).some((key) => /outbox/.test(key)));
  await page.getByRole('button', { name: /^Assignments/ }).click();
  const homework = page.getByRole('region', { name: 'Tour homework' });
  await expect.poll(() => homework.textContent()).toMatch(/Submitted.*Jan 5/);
  expect(await homework.textContent()).not.toContain('redo');
  await page.goto(`${origin}/en/class/teach/#d46e4a7a1cd7fdfaf89f381188620ae8`);
  await page.getByText('Why three voters?').first().waitFor({ state: 'attached' });
});
