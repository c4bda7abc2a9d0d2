import type { Locator } from 'playwright-core';
import { inPlace } from './in-place.ts';

export type StepAction = 'check' | 'hint' | 'solve' | 'retry';

/** Presses a button of a step's checklist. Beside a lab, Show me and Retry are in its menu. */
export async function pressInStep(
  checklist: Locator,
  action: StepAction,
  gesture: 'click' | 'tap' = 'click',
): Promise<void> {
  const menu = checklist.locator('[data-action="more"]');
  if (['solve', 'retry'].includes(action) && (await menu.isVisible())) await inPlace(menu, gesture);
  await inPlace(checklist.locator(`[data-action="${action}"]`), gesture);
}
