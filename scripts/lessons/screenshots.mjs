// `npm run screenshots` takes the README's pictures of a running lab, in light and dark.
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { createSiteServer } from '../../src/package/server/site-server.ts';
import { launchChromium } from '../../src/testing/browser/chromium.ts';
import { buildSandboxesIfNeeded, buildSiteIfNeeded, root } from '../lib.mjs';

const lesson = '/en/04-streams/02-wordcount-dsl/';
const commandMs = 5000;

buildSandboxesIfNeeded();
buildSiteIfNeeded();
const server = createSiteServer().listen(0, '127.0.0.1');
await new Promise((resolve) => server.once('listening', resolve));
const browser = await launchChromium();
for (const colorScheme of ['light', 'dark']) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, colorScheme });
  const page = await context.newPage();
  await page.goto(`http://localhost:${server.address().port}${lesson}`);
  await page.evaluate('lab.start()');
  await page.evaluate("lab.solve('topics')");
  await page.getByTitle('Close Show me').click();
  for (const run of await page.locator('#run [data-action="run"]').all()) {
    await run.click();
    await pause(commandMs);
  }
  await page.locator('.line-notes samp', { hasText: 'streams: 1' }).first().waitFor();
  await page.locator('#run').evaluate((step) => step.scrollIntoView());
  await pause(commandMs);
  await page.screenshot({ path: join(root, 'docs', `lab-${colorScheme}.png`) });
  await context.close();
}
await browser.close();
process.exit(0);
