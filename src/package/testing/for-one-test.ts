import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { launchChromium } from '../../testing/browser/chromium.ts';
import { UserProject } from './user-project.ts';

/** Opens a page in a browser that closes with the test. */
export async function openPage(url: string): Promise<Page> {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(url);
  return page;
}

/** Returns an empty project that is removed with the test. */
export function anotherProject(): UserProject {
  const other = new UserProject();
  onTestFinished(() => other.remove());
  return other;
}
