// The pictures of `lessons:check -- --screenshots`.
import { join } from 'node:path';
import { root } from '../lib.mjs';

export const desktop = { width: 1440, height: 900 };
const phone = { width: 390, height: 844 };

/**
 * Saves three pictures of a step in `build/screenshots/`: the desktop, the phone's text and the
 * phone's lab. Rejects if the page is wider than the screen.
 */
export async function takePictures(page, lesson, stepId, colorScheme) {
  const folder = join(root, 'build', 'screenshots', lesson.id);
  const take = async (name) => {
    await page.evaluate(
      `document.getElementById('${stepId}').scrollIntoView({ behavior: 'instant' })`,
    );
    // Terminals fit themselves to their new size, and the sheet slides in.
    await page.waitForTimeout(500);
    await page.screenshot({ path: join(folder, `${lesson.lang}-${colorScheme}-${name}.png`) });
    const isTooWide = await page.evaluate('innerWidth < document.documentElement.scrollWidth');
    if (isTooWide) throw new Error(`the page scrolls sideways at ${name}`);
  };
  await page.emulateMedia({ colorScheme });
  try {
    await take('1440');
    await page.setViewportSize(phone);
    await take('390-lab');
    await page.locator('.lab-bar [data-action="close"]').click();
    await take('390');
    await page.setViewportSize(desktop);
    await page.locator('[data-action="open-lab"]').click();
  } finally {
    await page.setViewportSize(desktop);
  }
}
