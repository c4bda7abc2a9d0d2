import axe from 'axe-core';
import type { Page } from 'playwright-core';

interface Violation {
  readonly id: string;
  readonly nodes: readonly { readonly target: readonly string[] }[];
}

/** The rules whose verdict depends on colours. */
const colourRules = ['color-contrast', 'link-in-text-block'];

/** Returns what axe finds, as `rule: elements`. */
export function problemsOf(page: Page): Promise<readonly string[]> {
  return runAxe(page, {});
}

/** Like `problemsOf` for a page in the light scheme. It adds the colour problems of the dark one. */
export async function problemsInBothSchemes(page: Page): Promise<readonly string[]> {
  const light = await problemsOf(page);
  await switchScheme(page, 'dark');
  const dark = await runAxe(page, { runOnly: colourRules });
  await switchScheme(page, 'light');
  return [...light, ...dark.map((problem) => `dark ${problem}`)];
}

async function switchScheme(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme });
  // Otherwise axe could see a colour halfway through its transition.
  await page.evaluate(`for (const each of document.getAnimations())
    if (each instanceof CSSTransition) each.finish()`);
}

async function runAxe(page: Page, options: axe.RunOptions): Promise<readonly string[]> {
  if (await page.evaluate('globalThis.axe === undefined')) await page.evaluate(axe.source);
  // By default, axe also builds a selector for each element that passes.
  const all = JSON.stringify({ ...options, resultTypes: ['violations'] });
  const violations = await page.evaluate<readonly Violation[]>(
    `axe.run(${all}).then(({ violations }) => violations)`,
  );
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target).join(' ')}`);
}
