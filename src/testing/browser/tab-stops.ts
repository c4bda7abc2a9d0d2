import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

/** More stops than the lesson's page has. */
const stopsMax = 150;

/**
 * Describes the focused element if it does not show its focus. A text field shows its cursor, a
 * divider is coloured, and other elements have an outline. Something may cover a part of an element.
 * It waits for a painted frame, because a tooltip follows its word only then after a scroll.
 */
const hiddenFocus = `(async () => {
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  const element = document.activeElement;
  if (element.matches('body, iframe')) return '';
  const { outlineStyle, backgroundColor } = getComputedStyle(element);
  const hasCursor = element.matches('input:not([type]), textarea, [contenteditable="true"]');
  const isColoured = element.matches('hr') && backgroundColor !== 'rgba(0, 0, 0, 0)';
  const isMarked = hasCursor || isColoured || outlineStyle !== 'none';
  // Most of a long file is scrolled out of the editor.
  const shown = element.closest('.cm-scroller') ?? element;
  const { left, top, width, height } = shown.getBoundingClientRect();
  const isOnTop = [0.1, 0.5, 0.9].some((part) => {
    const found = document.elementFromPoint(left + width * part, top + height * part);
    return element.contains(found) || found?.contains(element);
  });
  return isMarked && isOnTop ? '' : element.outerHTML.slice(0, 200);
})()`;

const isFocused = (target: Locator) => target.evaluate((element) => element.matches(':focus'));

export const untilFocused = (target: Locator): Promise<void> =>
  target.and(target.page().locator(':focus')).waitFor({ state: 'attached' });

/** Presses a key until the focus is on the target. After Escape, Tab also leaves a terminal or the editor. */
export async function go(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  for (let stops = 0; stops < stopsMax; stops += 1) {
    if (await page.evaluate(`document.activeElement.matches('textarea, .cm-content')`)) {
      await page.keyboard.press('Escape');
    }
    await page.keyboard.press(key);
    expect.soft(await page.evaluate(hiddenFocus), 'the focus is not visible').toBe('');
    if ((await target.count()) > 0 && (await isFocused(target))) return;
  }
  expect.fail(`${key} does not reach ${target}`);
}
