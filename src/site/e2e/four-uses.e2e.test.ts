// One journey through the real buttons for each of the product's uses, on plain http. These never leave CI.
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { ClassPages, click, launchClassBrowser } from '../../class/testing/class-pages.ts';
import { problemsInBothSchemes, problemsOf } from '../../testing/browser/axe-problems.ts';
import { openSite } from '../../testing/browser/open-site.ts';
import { pressInStep } from '../../testing/browser/step-buttons.ts';

const site = await openSite();
afterAll(() => site.close());

async function open(path, device = { viewport: { width: 1366, height: 650 } }) {
  const { page, context } = await site.open(site.insecureOrigin + path, device);
  onTestFinished(() => context.close());
  const errors = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  return { page, errors };
}

/** Presses each Run of a step, and waits until the step has ticked itself. */
async function runStep(page, id) {
  for (const block of await page.locator(`#${id} lab-command:visible`).all()) {
    await block.locator('[data-action=run]').press('Enter');
    await block
      .and(page.locator('[data-phase=ended], [data-keeps-running][data-phase=running]'))
      .waitFor({ timeout: 120_000 });
  }
  await page.locator(`#${id} lesson-step[data-passed]`).waitFor();
}

test('read and search on a phone', async () => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const { page, errors } = await open('/zh/03-kraft/02-three-nodes/', phone);
  const expectReadable = async () => {
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    expect(await problemsInBothSchemes(page)).toEqual([]);
  };
  expect(await page.getByRole('article').textContent()).toContain('PartitionCount');
  await expectReadable();

  await page.getByRole('button', { name: '搜索' }).tap();
  await page.getByRole('dialog').getByRole('combobox').fill('Kafka 为什么这么快？');
  const hit = page.getByRole('option', { name: /为什么这么快/ }).first();
  await hit.waitFor();
  expect(await problemsOf(page)).toEqual([]);
  await hit.tap();
  await page.waitForURL(/01-performance\/00-how-it-works/);
  const heading = page.getByRole('heading', { name: /为什么这么快/, level: 2 });
  await expect
    .poll(async () => (await heading.boundingBox()).y)
    .toSatisfy((y) => y >= 0 && y < 300);
  await expectReadable();
  expect(errors).toEqual([]);
});

test('run a perf test, and vary a setting', async () => {
  const { page, errors } = await open('/en/playground/?setup=kraft');
  await page.evaluate("lab.start().then(() => lab.showPane('performance'))");
  const pane = page.locator('[data-pane=performance]');
  const runs = () => page.evaluate("lab.samplePane('performance').then(({ runs }) => runs)");
  await page.locator('.xterm:visible').first().click();
  await page.keyboard.insertText(
    [
      'kafka-topics.sh --bootstrap-server worker1:9092 --create --topic load --replica-assignment 2:3',
      'lab slow worker2 worker3 20',
      'kafka-producer-perf-test.sh --topic load --num-records 1000 --record-size 1000 --throughput -1 --producer-props bootstrap.servers=worker1:9092 acks=all',
    ].join(' && '),
  );
  await page.keyboard.press('Enter');
  await expect.poll(runs, { timeout: 120_000 }).toHaveLength(1);

  await click(page, 'Vary a setting');
  await pane.getByLabel('Values').fill('8192, 131072');
  await click(page, 'Run all');
  // Each value runs a second time. CI does not wait for that.
  await pane.getByText('Testing batch.size=8192 again').waitFor({ timeout: 200_000 });
  await click(page, 'Stop');
  await pane.getByText('Stopped.').waitFor();
  const cells = (look) => pane.locator(`.perf-runs tbody ${look}`).allTextContents();
  expect(await cells('th')).toEqual(['8192', '131072']);
  const rates = await cells('.perf-megabytes');
  // Each batch waits for the slow follower, so larger ones carry more on any computer.
  expect(Number(rates[1])).toBeGreaterThan(Number(rates[0]));
  const screen = (await page.evaluate("lab.screen('worker1')")).replaceAll('\n', '');
  for (const rate of rates) expect(screen).toContain(`(${rate} MB/sec)`);
  expect(errors).toEqual([]);
});

test('edit WordCount in Java while it runs', async () => {
  const { page, errors } = await open('/en/04-streams/02-wordcount-dsl/');
  await Promise.all([page.waitForEvent('load'), click(page, 'Switch to Java')]);
  await runStep(page, 'topics');
  await runStep(page, 'run');
  const screen = (terminal) => page.evaluate((id) => lab.screen(id), terminal);
  await expect.poll(() => screen('consumer')).toMatch(/hello\s+2/);

  await page.locator('.cm-line', { hasText: '.flatMapValues(' }).click();
  await page.keyboard.press('End');
  await page.keyboard.insertText('.mapValues(word -> word.toUpperCase())');
  await page.keyboard.press('Control+s');
  await expect.poll(() => screen('program')).toMatch(/\$ java .*\$ java /s);
  await page.locator('#run [data-editable]').fill('edited live, edited');
  await page.keyboard.press('Enter');
  await expect.poll(() => screen('consumer')).toMatch(/EDITED\s+2/);
  expect(errors).toEqual([]);
});

test('lead a class, and grade the homework of a learner who has caught up', async () => {
  const browser = await launchClassBrowser();
  onTestFinished(() => browser.close());
  const pages = await ClassPages.start(browser);
  const lesson = '00-start/01-first-message';
  const [instructor, ada] = await Promise.all([pages.teach(), pages.join('Ada', lesson)]);
  await instructor.getByLabel('Lesson', { exact: true }).selectOption(lesson);
  await click(instructor, 'Start lesson');
  await click(ada, 'Allow');
  await runStep(ada, 'broker');
  await instructor.getByText('1 of 1 ready').waitFor();
  await click(instructor, 'Next');
  await ada.locator('#write lesson-step[data-current]').waitFor();
  await pressInStep(ada.locator('#write lesson-step'), 'solve');
  await ada.locator('#write lesson-step[data-passed]').waitFor();

  await click(instructor, 'End lesson', 'Set homework');
  const steps = instructor.locator('.teach-steps input');
  // The first box is the lesson's.
  await steps.nth(2).waitFor();
  for (const [at, step] of (await steps.all()).entries()) await step.setChecked(at <= 2);
  await instructor.getByLabel('Points', { exact: true }).fill('20');
  await click(instructor, 'Save');
  await click(ada, 'Assignments');
  await ada.getByText('10 of 20 points').waitFor();

  await pressInStep(ada.locator('#write lesson-step'), 'start');
  await ada.locator('#write lesson-step').getByText('Ready', { exact: true }).waitFor();
  await runStep(ada, 'write');
  await ada.getByText('20 of 20 points').waitFor();
  await click(ada, 'Submit');
  await click(instructor, 'Assignments');
  await instructor.getByText('1 of 1 submitted').waitFor();
  await instructor.getByRole('row', { name: /Ada.*20/ }).waitFor();
});
