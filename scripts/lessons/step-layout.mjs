// The measurements of `lessons:check -- --layout`.
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { root } from '../lib.mjs';

const windows = [
  { width: 1366, height: 650 },
  { width: 1920, height: 1080 },
];
/** Panes load their code, and terminals take their size a frame later. */
const looksMax = 40;

/**
 * Goes to each step as a link to it does, and yields a proof that its panes are in view and wide
 * enough. Saves a picture of each in `build/screenshots/`. Call it after the lesson, when its programs run.
 * @param {import('playwright-core').Page} page
 * @param {{ id: string, lang: string, steps: readonly { id: string }[] }} lesson
 */
export async function* measureSteps(page, { id: lessonId, lang, steps }) {
  for (const size of windows) {
    await page.setViewportSize(size);
    for (const [at, { id }] of steps.entries()) {
      await goToStep(page, id);
      yield { name: `${id} at ${size.width} × ${size.height}`, problem: await settled(page) };
      const name = `${lang}-${size.width}-${at + 1}-${id}.png`;
      await page.screenshot({ path: join(root, 'build', 'screenshots', lessonId, name) });
    }
  }
}

/**
 * @param {import('playwright-core').Page} page
 */
async function settled(page) {
  for (let look = 1; ; look += 1) {
    const problems = await page.evaluate(problemsOfStep);
    if (problems.length === 0) return undefined;
    if (look === looksMax) return problems.join('; ');
    await pause(250);
  }
}

/**
 * Runs in the page.
 */
function problemsOfStep() {
  const isInside = (element, { top, bottom, left, right }) => {
    const box = element.getBoundingClientRect();
    return (
      top - 1 <= box.top &&
      box.bottom <= bottom + 1 &&
      left - 1 <= box.left &&
      box.right <= right + 1
    );
  };
  const screen = { top: 0, left: 0, bottom: innerHeight, right: innerWidth };
  const panes = [...document.querySelectorAll('.pane')].filter(
    (pane) => pane.clientWidth > 0 && getComputedStyle(pane).visibility === 'visible',
  );
  const problems = panes
    .filter((pane) => !isInside(pane, screen) || pane.clientHeight < 120)
    .map((pane) => `${pane.getAttribute('data-pane')} is cut off or too low`);
  const terminals = panes.filter((pane) => pane.matches('.terminal'));
  const rowOf = (pane) => pane.querySelector('.xterm-rows > *').getBoundingClientRect();
  // IBM Plex Mono is 0.6 em wide.
  for (const pane of terminals.filter((each) => rowOf(each).width < 80 * 0.6 * 13))
    problems.push(`${pane.getAttribute('data-pane')} has fewer than 80 columns`);
  const checklist = document.querySelector('lesson-step[data-current]');
  // It grows with its "To do", which is never clipped. Four lines are enough for any.
  if ((checklist?.clientHeight ?? 0) > 80) problems.push('the checklist is taller than 80 px');
  const toDo = checklist?.querySelector('.step-first');
  if (toDo && toDo.scrollHeight > toDo.clientHeight + 1) problems.push('the "To do" is clipped');
  return problems;
}

/** Follows the link to a step, and waits until the lab shows its panes. */
export async function goToStep(page, id) {
  await page.evaluate(`document.querySelector('[data-step-link="${id}"]').click(),
    lab.showMark({ pane: '', onlyIfInView: true }).then(() => new Promise(requestAnimationFrame))`);
}
