import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { problemsOf } from '../../testing/browser/axe-problems.ts';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';
import { recordTexts } from '../../testing/browser/record-texts.ts';
import { pressInStep } from '../../testing/browser/step-buttons.ts';

/** The checklist of a step, as a learner uses it. */
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const firstLesson = '/en/00-start/01-first-message/';
const topics = 'kafka-topics.sh --bootstrap-server worker1:9092';

/** Starts the lab, scrolls to a step, and records what the class would be told. */
async function openAt(path: string, id: string, viewport = { width: 1366, height: 650 }) {
  const { page, context } = await site.open(path, { viewport });
  onTestFinished(() => context.close());
  await page.evaluate(`window.told = [];
    document.addEventListener('lesson:checked', ({ detail }) => told.push(detail.step + ' ' + detail.passed));
    lab.start()`);
  await page.evaluate(`document.getElementById('${id}').scrollIntoView({ behavior: 'instant' })`);
  const card = page.locator(`lesson-step[data-step="${id}"]`);
  await card.and(page.locator('[data-current]')).waitFor();
  const press = (action) => pressInStep(card, action);
  return { page, card, press };
}

async function exec(page: Page, line: string): Promise<string> {
  return await page.evaluate(`lab.exec(${JSON.stringify(line)}).then(({ stdout }) => stdout)`);
}

test('a step ticks itself, line by line, and the class hears only of the pass', async () => {
  const { page, card } = await openAt(firstLesson, 'write');
  await page.evaluate("lab.solve('broker')");
  await card.getByRole('button', { name: /^Conditions 0\/2 To do/ }).click();
  await card.getByText('The topic does not exist.').waitFor();
  await exec(page, `${topics} --create --topic greetings`);
  await card.getByText('1 of 2 done').waitFor();
  await card.getByText('Records: 0').waitFor();
  expect(await problemsOf(page)).toEqual([]);
  await page.evaluate("lab.solve('write')");
  await card.getByText('Passed', { exact: true }).waitFor();
  expect(await page.evaluate('told')).toEqual(['broker true', 'write true']);
});

test('on a phone the bars cover at most 15 %, and the text stays readable above the open lab', async () => {
  const { page, card, press } = await openAt(firstLesson, 'write', { width: 390, height: 650 });
  const [bar, line] = [await page.locator('.site-bar').boundingBox(), await card.boundingBox()];
  expect(line.y + line.height).toBe(650);
  expect(bar.height + line.height).toBeLessThanOrEqual(0.15 * 650);
  await page.getByRole('button', { name: 'Open lab' }).click();
  const sheetTop = async () => (await page.locator('.lab').boundingBox()).y;
  await expect.poll(sheetTop).toBe(260);
  const heading = await page.locator('#write h2').boundingBox();
  expect(heading.y).toBeGreaterThanOrEqual(0);
  expect(heading.y + heading.height).toBeLessThan((await card.boundingBox()).y);
  await press('hint');
  await card.getByText('Hint 1 of').waitFor();
  expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
});

test('a perf test pauses the checks, and Check explains a mistake', async () => {
  const { page, card, press } = await openAt('/en/01-performance/01-first-run/', 'task');
  await page.evaluate("lab.solve('broker')");
  await exec(
    page,
    'kafka-producer-perf-test.sh --topic photos --num-records 9999 --record-size 9 --throughput 5 --producer-props bootstrap.servers=worker1:9092 > /dev/null 2>&1 &',
  );
  await card.getByRole('button', { name: /^Conditions/ }).click({ scroll: 'none' });
  await card.getByText('Paused during the perf test').waitFor();
  await exec(page, `${topics} --create --if-not-exists --topic photos`);
  await press('check');
  await card.getByText('exists, but not with 2 partitions').waitFor();
  await card.getByText('Partitions: 1.').waitFor();
  await press('hint');
  await card.getByText('Hint 1 of 2').waitFor();
});

test('the open checklist does not cover its task', async () => {
  const { page, card, press } = await openAt('/en/01-performance/01-first-run/', 'task');
  const task = page.locator('#task > p');
  await task.evaluate((text) =>
    scrollBy(0, text.getBoundingClientRect().bottom - innerHeight + 60),
  );
  await press('hint');
  await card.getByText('Hint 1 of 2').waitFor();
  const [text, details] = [
    await task.boundingBox(),
    await card.locator('.step-details').boundingBox(),
  ];
  expect(text.y).toBeGreaterThan(44);
  expect(text.y + text.height).toBeLessThan(details.y);
  expect(details.y + details.height).toBeLessThanOrEqual(650);
});

test('a step stays current if its button is pressed right after a scroll', async () => {
  const { page } = await openAt('/en/01-performance/01-first-run/', 'task');
  const current = () => page.locator('lesson-step[data-current]').getAttribute('data-step');
  // All observers are notified in one task, so the page's own have run when this returns.
  await page.evaluate(`steady.scrollIntoView();
    document.querySelector('#task [data-action="fold"]').click();
    new Promise((resolve) => new IntersectionObserver(() => resolve()).observe(document.body))`);
  expect(await current()).toBe('task');
  for (const step of ['topic', 'steady']) {
    await page.evaluate(`${step}.scrollIntoView()`);
    await expect.poll(current).toBe(step);
  }
});

test('the editor refuses edits while the lab repeats the earlier steps', async () => {
  const { page, card, press } = await openAt('/en/00-start/02-producer/', 'key');
  const editor = page.getByRole('textbox', { name: /Orders.ts$/ });
  await editor.pressSequentially('/*mine*/');
  await press('start');
  const refusal = page.getByText('The lab is replaying the earlier steps.');
  await expect
    .poll(() => editor.press(';').then(() => refusal.isVisible()), { timeout: 60_000 })
    .toBe(true);
  await card.getByText('Ready', { exact: true }).waitFor({ timeout: 90_000 });
  expect(await exec(page, 'head -1 ~/shop/Orders.ts')).toContain('/*mine*/');
});

test('a page that is left during a replay comes back with the learner’s program', async () => {
  const { page, card, press } = await openAt('/en/00-start/02-producer/', 'key');
  await exec(page, "echo '// mine' > ~/shop/Orders.ts");
  const shown = await recordTexts(card);
  await press('start');
  await expect.poll(shown, { timeout: 90_000 }).toContain('Earlier step');
  await page.reload();
  expect(await exec(page, 'cat ~/shop/Orders.ts*')).toBe('// mine\n');
});

test('a check quotes why the daemon has died, and the editor marks a Chinese comma in a setting', async () => {
  const { page } = await openAt(firstLesson, 'broker');
  await exec(
    page,
    `cp $KAFKA_HOME/config/kraft/server.properties ~/a.properties; echo 'process.roles=broker，controller' >> ~/a.properties`,
  );
  await exec(page, 'kafka-server-start.sh -daemon ~/a.properties');
  const found = async () =>
    (await page.evaluate("lab.check('broker', { isPatient: false })")).found;
  await expect
    .poll(found)
    .toMatch(/Its log ends with this error: IOException: .*process\.roles has full-width/);
  await page.evaluate("lab.openFile('worker1', '/home/learner/a.properties', { text: '，' })");
  await page.locator('.error-note', { hasText: '， is Chinese punctuation' }).waitFor();
  await page.getByRole('textbox', { name: /a.properties$/ }).press('Control+End');
  await page.keyboard.insertText('controller.quorum.voters=1@worker1:9093,\n2@worker2:9093');
  await page.locator('.error-note', { hasText: 'Join the next line' }).waitFor();
});

test('the text’s command says that its daemon has exited, and why', async () => {
  const { page } = await openAt(firstLesson, 'broker');
  await exec(page, 'rm -r /tmp/kraft-combined-logs');
  const command = page.locator('lab-command', { hasText: '-daemon' }).first();
  await command.locator('[data-action="run"]').dispatchEvent('click');
  await command.getByText('Kafka has exited').waitFor();
  expect(await command.locator('[data-result]').textContent()).toContain('meta.properties');
});

test('a failing Check shows its finding while it keeps watching', async () => {
  const { page, card, press } = await openAt('/en/09-tour/01-one-hour/', 'start');
  await page.evaluate("lab.catchUp('start')");
  await exec(
    page,
    'kafka-storage.sh random-uuid > cluster-id; for n in 1 2 3; do ssh worker$n kafka-storage.sh format -t $(cat cluster-id) -c $KAFKA_HOME/config/kraft/server.properties; done',
  );
  const start = (machine) =>
    exec(
      page,
      `ssh ${machine} kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties`,
    );
  for (const machine of ['worker1', 'worker2']) await start(machine);
  const shown = await recordTexts(card);
  await press('check');
  await expect.poll(shown).toContain('Not yet, still checking');
  await card.getByText('There is none on worker3.').waitFor();
  await start('worker3');
  await card.getByText('Passed', { exact: true }).waitFor({ timeout: 90_000 });
});

test('Run says what it waits for, can be cancelled or hurried, and lets other commands pass', async () => {
  const { page } = await openAt('/en/00-start/07-the-log/', 'retention');
  await page.evaluate("lab.catchUp('retention')");
  const [limit, list] = await page.locator('#retention lab-command').all();
  const runs = async () =>
    (await page.evaluate("lab.screen('worker1')")).split('grep log').length - 1;
  for (const [choice, result, count] of [
    ['Cancel', 'has not run', 0],
    ['Run now', 'Done', 1],
  ]) {
    await list.locator('[data-action="run"]').click();
    await list.getByRole('button', { name: choice }).click();
    await list.getByText(result).waitFor();
    expect(await runs()).toBe(count);
  }
  await list.locator('[data-action="run"]').click();
  await list.getByText('as soon as this is true').waitFor();
  await limit.locator('[data-action="run"]').click();
  await expect.poll(runs, { timeout: 60_000 }).toBe(2);
});

test('a program is judged by new input, which never reaches the cluster', async () => {
  const { page, card, press } = await openAt('/en/04-streams/08-beyond/', 'task');
  const state = `${topics} --list; kafka-get-offsets.sh --bootstrap-server worker1:9092; ls ~/export`;
  const ownState = () => exec(page, state);
  const before = await ownState();
  await exec(page, `sed -i "s/'word-counts'/'long-words'/" ~/export/Export.ts`);
  await press('check');
  await card.getByRole('row', { name: /^long-words: [a-z]{4} no record [4-9] records$/ }).waitFor();
  expect(await ownState()).toBe(before);

  const failing = `.peek(() => { throw new RangeError('no stock'); }).to(`;
  await exec(page, `sed -i "s/\\.to(/${failing}/" ~/export/Export.ts`);
  const line = Number.parseInt(await exec(page, "grep -n 'no stock' ~/export/Export.ts"), 10);
  await press('check');
  await card.getByText(`The program has failed in line ${line}: RangeError: no stock`).waitFor();
});

test('Revert restores a script that a solution has replaced, and so does the menu after typing and a reload', async () => {
  const { page } = await openAt(firstLesson, 'broker');
  await page.evaluate("lab.solve('broker')");
  await exec(page, "sed -i s/lnuch/lunchh/ ~/order.sh; echo '# my notes' >> ~/order.sh");
  const own = await exec(page, 'cat ~/order.sh');
  await page.evaluate("lab.solve('incident')");
  expect(await exec(page, 'cat ~/order.sh')).toMatch(/--topic lunch\b/);
  await page.locator('.diff-added', { hasText: /--topic lunch\b/ }).waitFor();
  await page.getByRole('button', { name: 'Revert' }).click();
  await expect.poll(() => exec(page, 'cat ~/order.sh')).toBe(own);

  await exec(page, 'echo other > ~/order.sh');
  await page.locator('.diff-added', { hasText: 'other' }).waitFor();
  await page.locator('.cm-content').press('x');
  await page.keyboard.press('Control+s');
  await expect.poll(() => exec(page, 'cat ~/order.sh')).toContain('x');
  await untilLabIsSaved(page);
  await page.reload();
  await page.evaluate("lab.openFile('worker1', '/home/learner/order.sh')");
  await page.getByText('Your earlier versions of this file').waitFor();
  await page.getByRole('button', { name: 'More actions for order.sh' }).click();
  await page.getByRole('button', { name: 'Restore my version' }).click();
  await expect.poll(() => exec(page, 'cat ~/order.sh')).toBe(own);

  await exec(page, 'echo third > ~/order.sh');
  await page.locator('.diff-added', { hasText: 'third' }).waitFor();
  await page.getByRole('button', { name: 'Revert' }).click();
  await expect.poll(() => exec(page, 'cat ~/order.sh')).toBe(own);
});

test('Check names a misspelled topic, except in an incident that is about one', async () => {
  const { page, card, press } = await openAt(firstLesson, 'write');
  await page.evaluate("lab.solve('broker')");
  await exec(page, `${topics} --create --topic greeting`);
  await press('check');
  await card
    .getByText('You have used the topic greeting, and this step needs greetings.')
    .waitFor();
  await exec(page, 'bash ~/order.sh');
  const advice = "lab.check('incident').then((failed) => lab.advise('incident', failed))";
  expect(JSON.stringify(await page.evaluate(advice))).not.toContain('lnuch');
});

test('after a switch to Java, a failed check names the edit that stayed in TypeScript', async () => {
  const { page, card, press } = await openAt('/zh/00-start/02-producer/', 'more');
  for (const id of ['send', 'key', 'headers'])
    await page.evaluate(`lab.solve('${id}').then(() => lab.check('${id}'))`);
  const java = page.locator('button[value="java"]:visible').first();
  await Promise.all([page.waitForEvent('load'), java.click()]);
  await page.evaluate('lab.start()');
  await page.getByText('你的修改仍留在 TypeScript 文件里').waitFor();
  await exec(page, `${topics} --alter --topic orders --partitions 4 && java ~/shop/Orders.java`);
  await page.evaluate("document.getElementById('more').scrollIntoView({ behavior: 'instant' })");
  await press('check');
  await card.getByText(/用另一种语言通过.*Orders\.java/).waitFor();
});
