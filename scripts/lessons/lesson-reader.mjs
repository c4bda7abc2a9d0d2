// The reader of `lessons:check -- --text`. It clicks the buttons of the rendered page and looks at
// the terminals.

import { setTimeout as pause } from 'node:timers/promises';
import { commandInJava } from '../../src/course/model/java-lab.ts';
import { terminalId } from '../../src/course/model/panes.ts';
import { doByHand, handwork } from '../../src/package/integration/recording/handwork.ts';
import { readLab } from '../../src/site/content/read-lab.ts';
import { en } from '../../src/site/i18n/en/lesson.ts';
import { zh } from '../../src/site/i18n/zh/lesson.ts';
import { pressInStep } from '../../src/testing/browser/step-buttons.ts';
import { root } from '../lib.mjs';
import { problemOfBadge, problemsOfMarks } from './lesson-marks.mjs';

/** The time that a reader needs for a command. */
const readingMs = 2_000;
/** After a failure, the text asks the reader to wait ten seconds. */
const patienceMs = 12_000;
/** The longest wait that a text asks for is a producer that runs for a minute. */
const checkAgainMs = 60_000;
const deadlineMs = 300_000;

/** Does a step as its text says, and presses Check. A task gives no commands, so it gets Show me. */
export async function readStep(page, lessonId, stepId) {
  const step = page.locator(`section[id="${stepId}"]`);
  const commands = await step.locator('lab-command').all();
  if (commands.length === 0) return await press(step, 'solve');
  const lines = await step.locator('lab-command code').allTextContents();
  const problems = await problemsOfMarks(step, -1);
  const { lab } = readLab({ root, id: lessonId });
  const edits = handwork(lab, stepId, lines);
  const isJava = page.url().includes('code=java');
  for (const fold of await step.locator('details:has(lab-command) > summary').all())
    await fold.click();
  // A file in an archive can be edited only once it is unpacked.
  const editAt = 1 + lines.findIndex((line) => line.startsWith('tar '));
  const numbered = [...commands.entries()];
  problems.push(...(await runCommands(step, numbered.slice(0, editAt), false)));
  for (const edit of edits) await doByHand(page, lab, isJava ? commandInJava(edit) : edit);
  problems.push(...(await runCommands(step, numbered.slice(editAt), edits.length > 0)));
  const result = await checkStep(step, lab.steps[stepId].ways);
  if (problems.length > 0) throw new Error(problems.join('\n        '));
  return result;
}

/** Clicks a step's first Run in a new lab, and accepts the earlier steps. Show me then finishes the step. */
export async function jumpToStep(page, _lessonId, stepId) {
  const step = page.locator(`section[id="${stepId}"]`);
  const command = step.locator('lab-command').first();
  if ((await command.count()) === 0) return await press(step, 'solve');
  // A command that the learner is asked to type is folded.
  for (const fold of await step.locator('details:has(lab-command) > summary').all())
    await fold.click();
  await command.locator('[data-action="run"]').click();
  const offer = command.getByRole('button', {
    name: new RegExp(`${en.doEarlier}|${zh.doEarlier}`),
  });
  const badge = command.locator('.run-badge:not([data-state=waiting])');
  await offer.or(badge).first().waitFor({ state: 'attached' });
  if (await offer.isVisible()) await offer.click();
  await badge.waitFor({ state: 'attached', timeout: deadlineMs });
  await pause(readingMs);
  const problem = await problemOfBadge(command, await command.locator('code').textContent(), true);
  if (problem !== undefined) throw new Error(problem);
  return await press(step, 'solve');
}

async function checkStep(step, ways) {
  const untilMs = performance.now() + checkAgainMs;
  for (;;) {
    const result = await press(step, 'check');
    if (result.passed) return result;
    // The commands of a task only help to find its answer.
    if (ways) return await press(step, 'solve');
    if (untilMs < performance.now()) return result;
    await pause(readingMs);
  }
}

/** Runs a step's commands, each with all its suggested values. Returns the problems of their badges and marks. */
async function runCommands(step, numbered, isRepaired) {
  const problems = [];
  for (const [at, command] of numbered) {
    const values = await command.locator('[type=radio]').all();
    let line = '';
    for (const value of values.length === 0 ? [undefined] : values) {
      await value?.check();
      line = await command.locator('code').textContent();
      await runCommand(command, line);
    }
    await pause(1_000 * Number(await command.getAttribute('data-wait-s')));
    problems.push(
      await problemOfBadge(command, line, isRepaired),
      ...(await problemsOfMarks(step, at)),
    );
  }
  return problems.filter(Boolean);
}

/** Clicks Run and waits for the next prompt. Programs and further terminals run beside the text. */
async function runCommand(command, line) {
  await command.locator('[data-action="run"]').click();
  await pause(readingMs);
  // In one call, because output may arrive between finding the element and reading it.
  const refusal = await command.evaluate(
    (element) => element.querySelector('[data-result]:not(:has(pre))')?.textContent ?? '',
  );
  if (refusal !== '') throw new Error(`${line}: ${refusal}`);
  const terminal = await terminalOf(command);
  const isFurther = terminal.includes('-');
  if (isFurther && !line.includes('--max-messages')) return await pause(readingMs);
  if (isFurther || /^node .*\.ts$/.test(line))
    return await untilPrompt(command.page(), terminal, { timeoutMs: patienceMs }).catch(() => {});
  await untilPrompt(command.page(), terminal, { isJob: line.endsWith('&') });
  if (/^lab (kill|cut|stop|power-cut) /.test(line)) await pause(patienceMs);
}

/** Returns the id of the terminal in which a command of the text runs. */
export async function terminalOf(command) {
  const { machine, terminal } = await command.evaluate(({ dataset }) => ({ ...dataset }));
  return terminalId({ machine, number: Number(terminal) });
}

/** A background job may print behind the prompt. */
export async function untilPrompt(page, terminal, { isJob = false, timeoutMs = deadlineMs }) {
  const prompt = isJob ? /\]\$/ : /(\]\$|>>)\s*$/;
  const options = { timeout: timeoutMs, polling: 100 };
  await page.waitForFunction(`${prompt}.test(lab.screen('${terminal}'))`, undefined, options);
}

/**
 * Presses a button of the step and returns the result that the page shows.
 * @param {'click' | 'tap'} gesture
 */
export async function press(step, action, gesture = 'click') {
  const checklist = step.locator('lesson-step');
  const result = checklist.locator('[data-result]');
  await pressInStep(checklist, action, gesture);
  await result.waitFor({ state: 'attached' });
  await checklist
    .locator('[data-outcome="running"]')
    .waitFor({ state: 'detached', timeout: 3 * deadlineMs });
  const passed = (await result.getAttribute('data-outcome')) === 'passed';
  const shown = await checklist.locator('[data-state="open"], [data-result]').allTextContents();
  return { passed, found: shown.join(' ').replaceAll('\n', ' ') };
}
