import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openDryRun } from '../../testing/browser/dry-run-page.ts';
import { openSite } from '../../testing/browser/open-site.ts';

const site = await openSite();
afterAll(() => site.close());

/** Runs WordCount in a lab. */
async function running(lang: string, query: string) {
  const address = `${site.insecureOrigin}/${lang}/04-streams/02-wordcount-dsl/${query}#run`;
  const { page, context } = await site.open(address, { viewport: { width: 1366, height: 650 } });
  onTestFinished(() => context.close());
  await page.evaluate("lab.catchUp('run')");
  const { edit, start } = await openDryRun(page);
  await start();
  const status = page.locator('.program-status:visible');
  return {
    page,
    edit,
    status,
    /** Saves, and waits for a status. */
    async save(expected: RegExp) {
      await page.locator('.cm-content:visible').press('Control+s');
      await expect.poll(() => status.allTextContents()).toEqual([expect.stringMatching(expected)]);
    },
  };
}

test('a save that would break TypeScript leaves the old program running, and says why', async () => {
  const { page, edit, status, save } = await running('en', '');
  await edit('.count()', '.count().filter((word) => word !== stopWord)');
  await page.locator('.cm-lintRange-error', { hasText: 'stopWord' }).waitFor();
  await save(/WordCount\.ts:\d+ uses the undeclared name stopWord\. The old .*Restart anyway$/);

  await edit('.filter((word) => word !== stopWord)', '');
  await edit("'inputTopic'", "['inputTopic', 'poems']");
  await save(/a source topic is missing \(poems\)\. The old program keeps running/);

  // The text that was saved last throws too, but it is not the one that runs.
  await edit("['inputTopic', 'poems']", "'inputTopic'");
  for (const method of ['toLowrCase', 'toLwrCase']) {
    await edit(method === 'toLowrCase' ? 'toLowerCase' : 'toLowrCase', method);
    await save(/WordCount\.ts:\d+ now throws on the dry run’s input/);
  }
  await status.getByRole('button', { name: 'Restart anyway' }).click();
  await status.getByText('Saved and restarted.').waitFor();

  await edit('toLwrCase', 'toUpprCase');
  await save(/^Saved and restarted\.$/);
  await edit('toUpprCase', 'toUpperCase');
  await save(/^Saved and restarted\.$/);
});

test('the same holds for Java, in Chinese', async () => {
  const { page, edit, status, save } = await running('zh', '?code=java');
  await edit('toLowerCase()', 'substring(999)');
  await save(/WordCount\.java:\d+ 处理试运行的输入时抛出异常。原来的程序仍在运行。仍然重启$/);
  await edit('substring(999)', 'toLowerCase()');
  await edit('"inputTopic"', '"poems"');
  await save(/缺少源主题 poems/);
  await page.evaluate(
    "lab.exec('kafka-topics.sh --bootstrap-server worker1:9092 --create --topic poems')",
  );
  await page.getByRole('button', { name: '重启', exact: true }).dispatchEvent('click');
  await status.getByText('已保存并重启。').waitFor();
});

test('the type checker learns of a file that is created beside the program', async () => {
  const { page, edit } = await running('en', '');
  await edit('const builder', "import { stopWord } from './stop';\nconst builder");
  const missing = page.locator('.cm-lintRange-error', { hasText: './stop' });
  await missing.waitFor();
  await page.evaluate(`lab.exec("echo 'export const stopWord = 1' > ~/wordcount/stop.ts")`);
  await missing.waitFor({ state: 'detached' });
});
