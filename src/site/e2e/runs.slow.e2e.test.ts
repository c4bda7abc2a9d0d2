import { afterAll, expect, onTestFinished, test } from 'vitest';
import { ClassPages, click, launchClassBrowser } from '../../class/testing/class-pages.ts';
import { openDryRun } from '../../testing/browser/dry-run-page.ts';
import { openSite } from '../../testing/browser/open-site.ts';

const site = await openSite();
afterAll(() => site.close());

async function open(path) {
  const { page, context } = await site.open(`${site.insecureOrigin}/en/${path}`);
  onTestFinished(() => context.close());
  const exec = async (line) => (await page.evaluate((it) => lab.exec(it), line)).stdout;
  return { page, exec };
}

test('TypeScript that throws before start() leaves the old program running', async () => {
  const { page, exec } = await open('04-streams/02-wordcount-dsl/#run');
  await page.evaluate("lab.catchUp('run')");
  const { edit, start } = await openDryRun(page);
  await start();
  await edit('.count()', '.cuont()');
  await page.keyboard.press('Control+s');
  await page.getByText('The old program keeps running').waitFor();
  expect(await exec("pgrep -f 'WordCoun[t]'; grep -c cuont wordcount/WordCount.ts")).toMatch(
    /^\d+\n1\n$/,
  );
  const advice = await page.evaluate(
    "lab.advise('run', { passed: false, expected: '', found: '' })",
  );
  expect(advice.cause).toMatch(/^WordCount.ts failed at line \d+ with TypeError/);
  await edit('.cuont()', '.count()');
  await page.keyboard.press('Control+s');
  await page.getByText('Saved and restarted.').waitFor();
});

test('a perf test that the tool refuses gets a row', async () => {
  const { page } = await open('01-performance/01-first-run/');
  await page.evaluate("lab.start().then(() => lab.showPane('performance'))");
  await page.evaluate(
    (command) => lab.runInTerminal({ machine: 'worker1', terminal: 1, command, ifBusy: 'wait' }),
    'kafka-producer-perf-test.sh --topic t --num-records 9 --record-size 9 --throughput -1 --producer-props bootstrap.servers=worker1:9092 acks=2',
  );
  await expect
    .poll(() => page.locator('.perf-verdict').allTextContents())
    .toEqual([expect.stringMatching(/did not start.*ConfigException/)]);
});

test('a typed perf test offers its pane, unless that is open', async () => {
  const { page } = await open('playground/');
  await page.evaluate('lab.start()');
  const measure = () =>
    page.evaluate(
      (command) => lab.runInTerminal({ machine: 'worker1', terminal: 1, command, ifBusy: 'wait' }),
      'kafka-producer-perf-test.sh --topic t --num-records 9 --record-size 9 --throughput -1 --producer-props bootstrap.servers=worker1:9092',
    );
  const offer = page.getByRole('button', { name: 'Show its results' });
  const rows = page.locator('.perf-runs tbody tr');
  await measure();
  await offer.click();
  await expect.poll(() => rows.count()).toBe(1);
  await measure();
  await expect.poll(() => rows.count()).toBe(2);
  expect(await offer.count()).toBe(0);
});

test('a progress file carries Java and unsaved text, and Java shows before the modules load', async () => {
  const lesson = '00-start/02-producer/';
  const school = await open(`${lesson}?code=java`);
  await school.exec("echo '// Saved.' >> shop/Orders.java");
  await school.page.evaluate("lab.openFile('worker1', '/home/learner/shop/Orders.java')");
  await school.page.locator('.cm-content:visible').click();
  await school.page.keyboard.insertText('/* Unsaved. */');
  const progress = await school.page.context().newPage();
  await progress.goto(`${site.insecureOrigin}/en/progress/`);
  const saving = progress.waitForEvent('download');
  await progress.getByRole('button', { name: /^Export/ }).click();

  const { page } = await open('progress/');
  await page.locator('input[type=file]').setInputFiles(await (await saving).path());
  await page.getByText(/Imported/).waitFor();
  await page.goto(`${site.insecureOrigin}/en/${lesson}`);
  await page.evaluate("lab.openFile('worker1', '/home/learner/shop/Orders.java')");
  await page.locator('.cm-content', { hasText: 'Unsaved.' }).waitFor();

  const next = await page.context().newPage();
  await next.route(/_astro\/.*\.js$/, () => undefined);
  await next.goto(`${site.insecureOrigin}/en/00-start/06-bad-records/`, { waitUntil: 'commit' });
  const text = () => next.locator('section[id=poison]').innerText();
  await expect.poll(text).toContain('Jackson');
  expect(await text()).not.toMatch(/kafkajs|Worker\.ts/);
});

test('Java follows a learner through a class to a second computer', async () => {
  const browser = await launchClassBrowser();
  const pages = await ClassPages.start(browser);
  onTestFinished(() => browser.close().then(() => pages.served.stop()));
  const lesson = '00-start/02-producer';
  const school = await pages.join('Ada');
  await school.goto(`${pages.origin}/en/${lesson}/?code=java`);
  await school.evaluate(`lab.exec("echo '// Mine.' >> shop/Orders.java")`);
  const token = await school.evaluate('localStorage["classroom-token"]');
  const socket = await pages.served.enter({ type: 'resume', token });
  await expect
    .poll(async () => JSON.stringify(await socket.ask({ type: 'read-files', lesson })))
    .toContain('Mine.');
  await school.close();

  const home = await pages.open('/en/class/');
  const { personalCode } = socket.received.find(({ type }) => type === 'joined');
  await home.getByLabel('Code', { exact: true }).fill(personalCode);
  await click(home, 'Join');
  await home.getByText('In class as Ada').waitFor();
  await expect.poll(() => home.evaluate('localStorage.code')).toBe('java');
  for (const each of [lesson, '00-start/03-consumer-groups']) {
    await pages.openLesson(home, each);
    expect(await home.locator('.code-language [aria-pressed=true]:visible').innerText()).toBe(
      'Java',
    );
  }
});
