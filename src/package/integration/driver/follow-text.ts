import { setTimeout as pause } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { isEndless, mayKeepRunning } from '../../../course/model/actions/older-forms.ts';
import { badgeOf, commandMsMax, hasEnded, type Outcome, press, start, unfold } from './buttons.ts';
import { callLab, until, untilSteady } from './lab-page.ts';
import { type Click, type Passage, readStepText, sectionOf } from './step-text.ts';

/** Looks on while a text is followed. `at` counts the step's passages. A method can reject to fail the step. */
export interface Observer {
  beforePassage?(): Promise<void>;
  afterClick?(click: Click): Promise<void>;
  beforeHandwork?(at: number): Promise<void>;
  atMark?(mark: Locator): Promise<void>;
  afterPassage?(at: number): Promise<void>;
}

export interface Following {
  readonly observer?: Observer;
  /** The text only helps to find the answer, so the solution finishes the step. */
  readonly isTask?: boolean;
}

/** How long a reader gives a command that may never end. */
const patienceMs = 12_000;
/** A text may leave a load running, and its step passes only when that has ended. Our longest takes 80 s. */
const checkMsMax = 120_000;

/** Does a step as its text says, and presses *Check*. A step that asks for nothing definite gets its solution. Rejects if a command fails. */
export async function followText(
  page: Page,
  id: string,
  { observer = {}, isTask = false }: Following = {},
): Promise<Outcome> {
  const step = sectionOf(page, id);
  const { passages, hasActions, hasSolution } = await readStepText(page, id);
  await page.evaluate(`location.hash = ${JSON.stringify(id)}`);
  await unfold(step);
  let shown: Outcome | undefined;
  for (const [at, { clicks, rest }] of passages.entries()) {
    await observer.beforePassage?.();
    const earlier = passages.slice(0, at).flatMap((passage) => passage.rest);
    const editAgain = () => readOn(page, id, earlier, {});
    await runAll(clicks, passages.slice(at + 1), observer, editAgain);
    await observer.beforeHandwork?.(at);
    if (hasActions) await readOn(page, id, rest, observer);
    else if (hasSolution) shown = await press(step, 'solve');
    await observer.afterPassage?.(at);
  }
  if (isTask && hasSolution && shown === undefined) {
    const { passed } = await callLab<Outcome>(page, 'check', id, { isPatient: false });
    if (passed) return { passed, found: '' };
    shown = await press(step, 'solve');
  }
  if (shown?.passed) return shown;
  const checked = await checkPatiently(step, hasSolution ? checkMsMax : 0);
  return checked.passed ? checked : (shown ?? checked);
}

export async function checkPatiently(step: Locator, limitMs = checkMsMax): Promise<Outcome> {
  let outcome: Outcome = { passed: false, found: '' };
  const passes = async (): Promise<boolean> => {
    outcome = await press(step, 'check');
    return outcome.passed;
  };
  await until(passes, limitMs, 1_000);
  return outcome;
}

async function readOn(
  page: Page,
  id: string,
  rest: Passage['rest'],
  observer: Observer,
): Promise<void> {
  for (const each of rest)
    await ('mark' in each
      ? observer.atMark?.(each.mark)
      : callLab(page, 'perform', id, each.byHand));
}

async function runAll(
  clicks: readonly Click[],
  later: readonly Passage[],
  observer: Observer,
  editAgain: () => Promise<void>,
): Promise<void> {
  for (const click of clicks) {
    const screen = (): Promise<string> => callLab(click.element.page(), 'screen', click.terminal);
    const limitMs = waitMsFor(
      click,
      later.flatMap((passage) => passage.clicks),
    );
    await start(click, editAgain);
    // A reader sees a program's first lines before moving on.
    if (!(await until(() => hasEnded(click), limitMs))) await untilSteady(screen, 1_000);
    if ((await badgeOf(click)) === 'failed') {
      const end = (await screen()).trimEnd().split('\n').slice(-8).join('\n');
      throw new Error(
        `${click.line} has failed. If the text intends that, add "fails" to its <Command>.\n${end}`,
      );
    }
    await observer.afterClick?.(click);
  }
  await pause(1_000 * Number(clicks[0]?.data.waitS ?? 0));
}

/** A reader waits for a command's end, unless the text says or suggests that it keeps running. */
function waitMsFor({ line, terminal, label, data }: Click, later: readonly Click[]): number {
  if (data.keepsRunning !== undefined || data.ifBusy === 'type' || isEndless(line)) return 0;
  const [next] = later;
  if (later.find((each) => each.terminal === terminal)?.data.ifBusy) return patienceMs;
  if (label !== '' || next?.terminal === terminal) return commandMsMax;
  const isBeside = terminal !== data.machine || next?.data.machine === data.machine;
  return isBeside || mayKeepRunning(line) ? patienceMs : commandMsMax;
}
