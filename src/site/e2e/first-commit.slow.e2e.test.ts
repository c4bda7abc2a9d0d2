import { afterAll, expect, test } from 'vitest';
import { openSite } from '../../testing/browser/open-site.ts';
import { startFrom } from '../../testing/browser/wreck-step.ts';

const site = await openSite();
afterAll(() => site.close());

const groups = 'kafka-consumer-groups.sh --bootstrap-server worker1:9092 --group streams-wordcount';
const send =
  'kafka-producer-perf-test.sh --topic inputTopic --payload-file ~/sentences.txt --num-records 1000 --throughput -1 --producer-props bootstrap.servers=worker1:9092';

test('the tour’s lag is one that EFAK can show, although WordCount has not committed yet', async () => {
  const { page } = await site.open('/en/09-tour/01-one-hour/#lag');
  const exec = (line) => page.evaluate((each) => lab.exec(each, { timeoutMs: 60_000 }), line);
  const perform = (action) => page.evaluate((each) => lab.perform('lag', [each]), action);
  const check = () => page.evaluate("lab.check('lag')");
  const loseOffsets = async () => {
    await perform({ stop: 'program' });
    await expect
      .poll(() => exec(`${groups} --delete-offsets --topic inputTopic`), { timeout: 60_000 })
      .toMatchObject({ stdout: expect.stringMatching(/(Successful\s.*){3}/s) });
  };
  await page.evaluate("lab.start().then(() => lab.catchUp('lag'))");

  await loseOffsets();
  await exec(send);
  expect(await check()).toMatchObject({
    passed: false,
    found: expect.stringContaining('no committed offset'),
  });

  const stop = page.locator('#lag lab-stop');
  const press = async () => {
    await stop.locator('[data-action="run"]').click();
    await stop.getByText('WordCount has committed its offsets').waitFor();
  };
  await press();
  const cancel = await stop.getByRole('button', { name: 'Cancel' }).elementHandle();
  // A second click joins the same wait, so that the first Cancel button still ends it.
  await press();
  await cancel.click();
  await stop.getByText('has not run').waitFor();

  await press();
  await perform({ restart: 'node ~/wordcount/WordCount.ts', terminal: 'program' });
  await stop.locator('[data-state=passed]').waitFor({ timeout: 90_000 });
  await exec(send);
  expect(await check()).toMatchObject({ passed: true, found: 'The lag is 1000.' });

  await loseOffsets();
  await press();
  expect(await stop.innerText()).not.toContain('Stopped');
  await stop.getByRole('button', { name: 'Cancel' }).click();
  await page.evaluate("lab.solve('lag')");
  expect(await check()).toMatchObject({ passed: true, found: 'The lag is 1000.' });
  await page.close();
});

test('after a trip back, the block no longer says that it has stopped the program', async () => {
  const { page } = await site.open(`${site.insecureOrigin}/zh/09-tour/01-one-hour/#lag`, {
    viewport: { width: 1366, height: 650 },
  });
  await page.evaluate("lab.start().then(() => lab.catchUp('lag'))");
  const stop = page.locator('#lag lab-stop');
  await stop.locator('[data-action="run"]').click();
  await stop.locator('[data-state=passed]').waitFor({ timeout: 90_000 });

  await startFrom(page, 'lag');
  expect(await stop.innerText()).not.toContain('已停止');
});
