import type { Frame } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { openSite } from '../../testing/browser/open-site.ts';

const lesson = '/en/02-monitoring/01-efak/';
const producer =
  'kafka-producer-perf-test.sh --topic orders --num-records 20000 --record-size 100 --throughput 2000 --producer-props bootstrap.servers=worker1:9092';
// On plain http from another host there is no service worker, no crypto.subtle and no OPFS.
test.each([
  { where: 'on plain http', isClass: false },
  { where: 'in a class', isClass: true },
])('EFAK in the lab, $where', async ({ isClass }) => {
  const site = await openSite({ isClass });
  onTestFinished(() => site.close());
  const opened = await site.open(site.insecureOrigin + lesson);
  for (const step of ['unpack', 'configure', 'environment'])
    await opened.page.evaluate(`lab.solve("${step}")`);
  const { page, context } = opened;
  const efak = page.frameLocator('.preview iframe');
  const previewed = () => page.frames().at(-1) as Frame;

  // The preview waits for the server, then shows its login.
  await page.locator('lab-page button').first().click();
  await page.getByText('No server responds at worker1:8048 yet').waitFor();
  await page.evaluate('lab.solve("start")');
  // When Playwright retries a click, it scrolls the lesson too. Only a maximised pane stays through a change of step.
  await page.getByRole('tab', { name: 'Preview' }).dblclick();
  await efak.getByLabel('Name').waitFor();
  // A frame that moves in the document loads again.
  await page.locator('.preview iframe').evaluate((frame) => frame.parentNode.append(frame));

  // Admin logs in, and a producer moves the chart.
  await efak.getByLabel('Name').fill('admin');
  await efak.getByLabel('Password').fill('wrong');
  await efak.getByRole('button', { name: 'Log in' }).click();
  await efak.getByText('wrong name or password').waitFor();
  await efak.getByLabel('Password').fill('123456');
  await efak.getByRole('button', { name: 'Log in' }).click();
  await efak.getByText('3 of 3 brokers active').waitFor();
  const producing = page.evaluate(`lab.exec(${JSON.stringify(producer)}, {timeoutMs: 60000})`);
  await efak
    .getByText(/^now [1-9]/)
    .first()
    .waitFor();
  await producing;

  // The previewed page reaches neither the lab page nor its storage.
  const reach = (expression: string) =>
    previewed().evaluate(
      `(() => { try { ${expression}; return 'reached'; } catch (error) { return error.name; } })()`,
    );
  expect(await reach('parent.document.title')).toBe('SecurityError');
  expect(await reach('parent.lab.machines')).toBe('SecurityError');
  expect(await reach('localStorage.length')).toBe('SecurityError');

  // Names and records are text, whatever stands in them.
  const attack = '<img src=x onerror="document.title=1"><script>document.title=1</script>';
  const quoted = `'${attack}'`;
  const broker = '--bootstrap-server worker1:9092 --topic orders';
  const commands = [
    `echo ${quoted} | kafka-console-producer.sh ${broker}`,
    `kafka-console-consumer.sh ${broker} --group ${quoted} --max-messages 1 --from-beginning`,
  ];
  for (const command of commands) await page.evaluate(`lab.exec(${JSON.stringify(command)})`);
  await efak.getByRole('link', { name: attack }).click();
  await efak.getByRole('heading', { name: attack }).waitFor();
  await efak.getByRole('link', { name: 'Topics' }).click();
  await efak.getByRole('link', { name: 'orders' }).click();
  await efak.locator('pre', { hasText: attack }).first().waitFor();
  expect(await previewed().title()).toBe('EFAK');
  await efak.getByRole('link', { name: 'Overview' }).click();

  // A window of its own shares the login and goes with the lab.
  const opening = context.waitForEvent('page');
  await page.getByRole('button', { name: 'New window' }).click();
  const popup = await opening;
  await popup.frameLocator('iframe').getByText('3 of 3 brokers active').waitFor();
  await page.goto('about:blank');
  await expect.poll(() => popup.isClosed()).toBe(true);
  expect(opened.errors.filter((error) => !error.includes('Cross-Origin-Opener-Policy'))).toEqual(
    [],
  );
});

test.each([false, true])(
  'on a phone, the button and the back gesture close the sheet after any preview (class: %s)',
  async (isClass) => {
    const site = await openSite({ isClass });
    onTestFinished(() => site.close());
    const path = '/en/01-performance/01-first-run/';
    const { page } = await site.open(path, { viewport: { width: 390, height: 844 } });
    const server = `require('http').createServer((request, response) => {
      response.setHeader('content-type', 'text/html');
      response.end('<a href=' + request.url + 'x>' + request.url + '</a>');
    }).listen(8080)`;
    await page.evaluate((line) => lab.exec(line), `node -e "${server}" > /dev/null 2>&1 &`);
    const preview = page.frameLocator('.preview iframe');
    const ways = {
      button: () => page.getByRole('button', { name: 'Hide lab' }).click(),
      gesture: () => page.evaluate('history.back()'),
    };
    for (const [name, close] of Object.entries(ways)) {
      await page.locator('.site-bar [data-action="open-lab"]').click();
      await page.evaluate((url) => lab.openPage(url), `http://worker1:8080/${name}`);
      await preview.getByRole('link', { name: `/${name}`, exact: true }).click();
      await preview.getByRole('link', { name: `/${name}x` }).waitFor();
      await close();
      await page.locator('.lab').waitFor({ state: 'hidden' });
      await page.waitForFunction('!history.state.isForSheet');
    }
    // The sheet opens again before the history has gone back.
    await page.evaluate(() => {
      const popped = new Promise((resolve) => addEventListener('popstate', resolve));
      for (const action of ['open-lab', 'close', 'open-lab'])
        document.querySelector(`[data-action="${action}"]`).click();
      return popped.then(() => undefined);
    });
    expect(await page.evaluate('history.state')).toEqual({ isForSheet: true, isLabOpen: true });
    await page.locator('.lab').waitFor();
    expect(page.url()).toContain(path);
  },
);
