import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { untilLabIsSaved } from '../../lab/testing/saved-lab.ts';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';
import { pressInStep } from '../../testing/browser/step-buttons.ts';

/** The terminals with mouse and keyboard, at 1366 × 650 on plain http. */
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const perfLesson = '/en/01-performance/01-first-run/';

async function start(path) {
  const viewport = { width: 1366, height: 650 };
  const { page, context } = await site.open(site.insecureOrigin + path, { viewport });
  onTestFinished(() => context.close());
  await page.evaluate('lab.start()');
  const screen = (id = 'worker1') => page.evaluate(`lab.screen('${id}')`);
  const pane = (id = 'worker1') => page.locator(`[data-pane="${id}"]`);
  // The start waits only for the first terminal's prompt, and only for 5 s.
  const untilPrompt = (id = 'worker1') => expect.poll(() => screen(id)).toMatch(/\]\$$/);
  await untilPrompt();
  const enter = async (line, pattern, id = 'worker1') => {
    await untilPrompt(id);
    await page.evaluate(`lab.type('${id}', ${JSON.stringify(`${line}\n`)})`);
    await expect.poll(() => screen(id)).toMatch(pattern);
  };
  return { page, screen, pane, enter };
}

const rowsInView = async (pane) =>
  (await pane.locator('.xterm-rows > *').allTextContents()).join('\n');

/** xterm's rows ignore the pointer, so the mouse goes to their place. */
async function mouseAt(row, act) {
  await row.waitFor();
  let box = null;
  await expect.poll(async () => (box = await row.boundingBox())).not.toBeNull();
  await act(row.page().mouse, box.x + 12, box.y + box.height / 2);
}

test('a learner pastes a perf command, and reads its last line whole', async () => {
  const { page, screen, pane } = await start(`${perfLesson}#steady`);
  await page.evaluate("lab.solve('broker')");
  await page.getByTitle('Close Solution').click();
  const field = page.locator('#steady .command');
  await field.locator('code').evaluate((code) => {
    code.textContent = `cd $KAFKA_HOME\n${code.textContent.replace('20000', '2000')}\n`;
  });
  await field.getByRole('button', { name: 'Copy' }).click();
  await pane().click();
  await page.keyboard.press('Control+v');
  await expect.poll(() => screen()).toMatch(/\]\$ cd \$KAFKA_HOME\nbin.*acks=1$/);
  await page.keyboard.press('Enter');
  await expect
    .poll(async () => (await rowsInView(pane())).replaceAll(/\s/g, ''))
    .toMatch(/2000recordssent,[^[]*99\.9th\./);
});

test('Ctrl-C copies a selection and interrupts without one; Ctrl-F finds scrolled lines', async () => {
  const { page, screen, pane, enter } = await start(perfLesson);
  await enter('echo needle; seq 100; echo copied; cat', /\ncopied$/);
  await mouseAt(pane().getByText('copied', { exact: true }), (mouse, x, y) => mouse.dblclick(x, y));
  await page.keyboard.press('Control+c');
  await page.keyboard.press('Control+v');
  await page.keyboard.press('Enter');
  await expect.poll(() => screen()).toMatch(/\ncopied\ncopied\ncopied$/);
  await page.keyboard.press('Control+c');
  await expect.poll(() => screen()).toMatch(/\^C\n.*\$$/);

  await page.keyboard.press('Control+f');
  await page.getByRole('searchbox', { name: 'Find in the terminal' }).fill('NEEDLE');
  await page.getByText('2/2', { exact: true }).waitFor();
  await expect.poll(() => rowsInView(pane())).toMatch(/needle\s*\n1\s*\n/);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^↓ \d+ more/ }).click();
  await expect.poll(() => rowsInView(pane())).toContain('^C');

  await enter('clear; echo http://localhost:8048/x.', /^http/);
  // Until the next frame, the rows still show the command, which has the same address.
  await mouseAt(pane().getByText(/^http:\/\/localhost/), async (mouse, x, y) => {
    await mouse.move(x, y);
    await pane().locator('.xterm-cursor-pointer').waitFor();
    await mouse.click(x, y);
  });
  await page.getByText('No server responds at worker1:8048').waitFor();
});

test('after a solution, the next command can be typed, and a mark finds the solution’s output', async () => {
  const { page, pane, enter } = await start(perfLesson);
  await page.evaluate("lab.solve('broker')");
  await enter('bin/kafka-topics.sh --version', /^3\.8\.0/m);
  await page.evaluate("lab.showOutput('worker1', { text: 'Formatting' })");
  await expect.poll(() => rowsInView(pane('shown'))).toContain('Formatting');
});

test('a save restarts the program behind a maximised editor', async () => {
  const { page, screen } = await start('/en/00-start/06-bad-records/#poison');
  await page.evaluate("lab.solve('poison')");
  await page.getByRole('tab', { name: /Worker\.ts/ }).dblclick({ scroll: 'none' });
  await page.getByRole('textbox', { name: /Worker\.ts$/ }).press('Control+End');
  await page.keyboard.insertText('console.log(6 * 7, "saved");');
  await page.keyboard.press('Control+s');
  await expect.poll(() => screen('program')).toContain('42 saved');
  expect(await page.locator('html.has-maximised-pane').count()).toBe(1);
});

test('a hidden tab shows that its terminal runs, has printed or has failed', async () => {
  const { page, enter } = await start('/en/03-kraft/02-three-nodes/#format');
  const tab = (name) => page.getByRole('tab', { name, exact: true });
  await enter('cat; false', /false$/, 'worker3');
  await tab('worker3 Running').waitFor();
  await page.evaluate("lab.type('worker3', 'hello\\n')");
  await tab('worker3 New output').waitFor();
  await page.evaluate("lab.type('worker3', '\\x04')");
  await tab('worker3 Failed').click({ scroll: 'none' });
  await tab('worker3').waitFor();
});

test('quick keys of an input method arrive once each', async () => {
  const { page, screen, pane } = await start(perfLesson);
  await pane().getByRole('textbox').focus();
  const browser = await page.context().newCDPSession(page);
  for (const text of 'jps') {
    await browser.send('Input.insertText', { text });
    await browser.send('Input.dispatchKeyEvent', {
      type: 'rawKeyDown',
      windowsVirtualKeyCode: 229,
    });
    await page.evaluate('new Promise((resolve) => setTimeout(resolve))');
  }
  await expect.poll(() => screen()).toMatch(/\$ jps$/);
});

test('a block shows how its command went, with the output from its start and the marked line', async () => {
  const { page, pane } = await start(`${perfLesson}#topic`);
  const [create, describe] = await page.locator('#topic lab-command').all();
  const run = (block) => block.getByRole('button', { name: 'Run in' }).click();
  await pressInStep(page.locator('#broker lesson-step'), 'solve');
  await page.locator('#broker lesson-step[data-passed]').waitFor();
  // The solution has not changed this terminal's directory.
  await run(create);
  await create.getByText('Done').waitFor();
  await run(create);
  await create.getByText('Failed (exit 1)').waitFor();
  await create.evaluate((block) => block.toggleAttribute('data-fails'));
  await run(create);
  await create.getByText('Failed, as expected').waitFor();
  await run(describe);
  await pane().locator('.marked-output').waitFor();

  await create.locator('code').evaluate((code) => code.replaceChildren('seq 501 700'));
  await run(create);
  await expect.poll(() => rowsInView(pane())).toMatch(/seq\s501\s700\s*\n501\s*\n/);
  await page.getByRole('link', { name: 'Leader', exact: true }).click();
  await expect.poll(() => rowsInView(pane())).toContain('Leader:');

  await create.locator('code').evaluate((code) => code.replaceChildren('cat'));
  await run(create);
  // Stop appears 1.2 s after the line is typed, whether or not the shell has started it.
  await page.locator('.lab .run-badge[title="cat"]').waitFor({ state: 'attached' });
  await create.getByRole('button', { name: 'Stop' }).click();
  await create.getByText('Stopped').waitFor();
});

test('new machines and a reload keep a terminal’s directory and exported variables', async () => {
  const { page, enter } = await start(`${perfLesson}#topic`);
  const expectPlace = () => enter('clear; echo "$PWD $A [$GONE]"', /^\/tmp a;b=中 \+ \[]\n/);
  await enter("export GONE=1; cd /tmp; export A='a;b=中 +'; unset GONE", /tmp\]\$$/);
  await page.evaluate('lab.exec("echo echo mine > ~/mine.sh; chmod +x ~/mine.sh")');
  await pressInStep(page.locator('#broker lesson-step'), 'start');
  await page.getByText('The machines are new.').waitFor({ timeout: 90_000 });
  await expectPlace();
  expect(await page.evaluate('lab.exec("~/mine.sh")')).toMatchObject({ stdout: 'mine\n' });
  await untilLabIsSaved(page);
  await page.reload();
  await page.evaluate('lab.start()');
  await expectPlace();
});
