import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { problemsOf } from '../../testing/axe-problems.ts';
import { type OpenPage, openSite, type SiteUnderTest } from '../../testing/open-site.ts';

let site: SiteUnderTest;
let page: OpenPage['page'];
let errors: readonly string[];

beforeAll(async () => {
  site = await openSite();
  const opened = await site.open('/en/04-streams/02-wordcount-dsl/', {
    viewport: { width: 1440, height: 900 },
  });
  ({ page, errors } = opened);
  await page.waitForSelector('html[data-offline="ready"]');
  await opened.context.setOffline(true);
  await page.evaluate('lab.start()');
});
afterAll(() => site?.close());

describe('a program in the editor, with the network off', () => {
  test('has type errors marked while it is typed', async () => {
    const editor = page.getByRole('textbox', {
      name: 'worker1:/home/learner/wordcount/WordCount.ts',
    });
    await page.locator('.cm-gutter-lint').waitFor({ state: 'attached' });
    await editor.press('Control+End');
    await page.keyboard.type('const wrong: number = "text";');
    const mark = page.locator('.cm-lintRange-error');
    await mark.waitFor();
    expect(await mark.textContent()).toBe('wrong');
    expect(await problemsOf(page)).toEqual([]);
    for (const _ of 'const wrong: number = "text";') await page.keyboard.press('Backspace');
    await mark.waitFor({ state: 'detached' });
  });

  test('runs on a click, draws its topology with the records that pass, and runs again when it is saved', async () => {
    await exec(
      'for t in inputTopic outputTopic; do kafka-topics.sh --bootstrap-server worker1:9092 --create --topic $t; done',
    );
    await page.getByRole('button', { name: 'Topology' }).press('Enter');
    await programButton('Run').click();
    await produce('first');
    await storeShows('first');
    expect(await problemsOf(page)).toEqual([]);
    expect(await page.locator('.topology-edge text').allTextContents()).toContain('1');
    await page.getByRole('textbox', { name: /WordCount.ts$/ }).press('Control+Home');
    await page.keyboard.type('// edited\n');
    await page.keyboard.press('Control+s');
    await produce('second');
    await storeShows('second');
    await programButton('Stop').click();
    await statusIs('WordCount.ts has stopped.');
  });
});

/** Programs that would freeze or end a page, and what the terminal then says. */
const troubles = {
  loops: { code: 'for (;;);', says: /this loop has run for 5 s without a pause/ },
  throws: {
    code: 'setTimeout(() => { throw new Error("no tea left"); }, 1);',
    says: /no tea left/,
  },
  floods: { code: 'for (;;) console.log("flood");', says: /without a pause/ },
  allocates: {
    code: 'const all = []; for (;;) all.push({ record: [all.length] });',
    says: /this loop has run for 5 s without a pause/,
  },
};

describe('a program that', () => {
  test.each(Object.entries(troubles))(
    '%s for ever ends with a message that names the line',
    async (name, trouble) => {
      await openProgram(name, trouble.code);
      await programButton('Run').click();
      const said = new RegExp(`${trouble.says.source}[\\s\\S]*${name}\\.ts:1:`);
      await expect
        .poll(() => page.evaluate('lab.screen("worker1-2")'), { timeout: 60_000 })
        .toMatch(said);
      expect(await exec('echo alive')).toBe('alive\n');
      await programButton('Stop').click();
      await statusIs(`${name}.ts is not running.`);
    },
  );

  test('is busy without end can be stopped before that', async () => {
    await openProgram('busy', "process.on('SIGINT', () => {}); console.log('busy now'); for (;;);");
    await programButton('Run').click();
    await expect
      .poll(() => page.evaluate('lab.screen("worker1-2")'), { timeout: 20_000 })
      .toContain('\nbusy now');
    await programButton('Stop').click();
    await statusIs(/^busy.ts did not react to Ctrl-C, so it was killed/);
  });

  test('logs no error of the page', () => {
    expect(errors).toEqual([]);
  });
});

async function openProgram(name: string, code: string): Promise<void> {
  const path = `/home/learner/${name}.ts`;
  await page.evaluate(`lab.files.write('worker1', '${path}', ${JSON.stringify(code)})`);
  await page.evaluate(`lab.type("worker1", "vi ${path}\\n")`);
  await page.getByRole('textbox', { name: `worker1:${path}` }).waitFor();
}

async function exec(command: string): Promise<string> {
  return await page.evaluate(`lab.exec(${JSON.stringify(command)}).then((r) => r.stdout)`);
}

async function produce(line: string): Promise<void> {
  const producer = 'kafka-console-producer.sh --bootstrap-server worker1:9092 --topic inputTopic';
  await exec(`echo ${line} | ${producer}`);
}

function programButton(name: string) {
  return page.locator('.program-buttons').getByRole('button', { name });
}

async function storeShows(word: string): Promise<void> {
  await page.locator('.topology-stores').getByText(word, { exact: true }).waitFor();
}

async function statusIs(pattern: string | RegExp): Promise<void> {
  await page.locator('.program-status').filter({ hasText: pattern }).waitFor();
}
