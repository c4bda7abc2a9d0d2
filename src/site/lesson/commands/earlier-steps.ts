// Lets a reader enter a lesson at any step.

import type { MissingSteps } from '../../../course/lesson-lab/step-checks.ts';
import { fill } from '../../../ui/translate.ts';
import type { LessonContext } from '../../content/lesson-context.ts';
import { labBooted, stepChecked, stepEntered } from '../../frame/page-signals.ts';
import type { LabHandle } from '../lab-handle.ts';
import { loadChecklists } from '../steps.ts';
import { addButton, say, setPhase } from './command-result.ts';
import { stepOf } from './command-source.ts';
import { bringIntoView } from './inline-output.ts';

export interface Block {
  readonly lab: LabHandle;
  readonly context: LessonContext;
  readonly command: HTMLElement;
}

/** A command has not run, because its step needs earlier ones. */
export interface TooEarly extends MissingSteps {
  readonly kind: 'early';
  readonly stepId: string;
}

/** The steps in which a command has run. A learner who works in order is not asked, also before a step has ticked. */
const entered = new Set<string>();
/** The commands that have asked about earlier steps, each with the last of those. */
const questions = new Map<HTMLElement, string | undefined>();
labBooted.listen(() => entered.clear());
// The lab is now at another step, so an open question may name steps that are done.
stepEntered.listen(({ outcome }) => {
  if (outcome !== 'ready') return;
  for (const command of questions.keys()) withdraw(command);
});
stepChecked.listen(({ step, passed }) => {
  for (const [command, lastMissing] of questions)
    if (passed && lastMissing === step) withdraw(command);
});

function withdraw(command: HTMLElement): void {
  questions.delete(command);
  if (command.dataset['phase'] !== 'early') return;
  delete command.dataset['phase'];
  say(command, '');
}

/** Returns undefined if the command can run, and then notes that its step has been entered. */
export async function findMissingSteps({
  lab,
  context,
  command,
}: Block): Promise<TooEarly | undefined> {
  const stepId = stepOf(command);
  const ids = context.lesson.lab.steps.map(({ id }) => id);
  const upToHere = ids.slice(0, ids.indexOf(stepId) + 1);
  const skipped = upToHere.slice(upToHere.findLastIndex((id) => entered.has(id)) + 1, -1);
  const missing = skipped.length > 0 ? await lab.findMissing(skipped) : undefined;
  if (missing?.steps.length) return { ...missing, kind: 'early', stepId };
  entered.add(stepId);
  return undefined;
}

/** Asks below the command whether to start from its step, and says what that would replace. */
export function offerEarlierSteps(block: Block, early: TooEarly, runAgain: () => void): void {
  const { lab, context, command } = block;
  const { text } = context;
  const { steps, programs, stepId } = early;
  const list = (items: readonly string[]) =>
    new Intl.ListFormat(document.documentElement.lang).format(items);
  const sentences = [
    fill(text.needsEarlier, { steps: list(steps.map(({ title }) => `“${title}”`)) }),
    programs.length > 0 && fill(text.earlierReplace, { paths: list(programs) }),
  ];
  const run = () => {
    entered.add(stepId);
    runAgain();
  };
  const catchUp = async () => {
    setPhase(command, 'waiting');
    say(command, `${text.lookingBack} …`);
    const checklists = await loadChecklists(lab, context);
    if (!(await checklists.start(stepId, 'enter', (progress) => say(command, progress))))
      offerEarlierSteps(block, early, runAgain);
    else if (programs.length === 0) run();
    else {
      // The command would run without the change that the learner has just made for this step.
      entered.add(stepId);
      setPhase(command, 'replaced');
      say(command, fill(text.editAgain, { paths: list(programs) }));
    }
  };
  setPhase(command, 'early');
  questions.set(command, steps.at(-1)?.id);
  say(command, sentences.filter(Boolean).join(' '));
  addButton(command, programs.length === 0 ? text.doEarlier : text.doEarlierOnly, () => {
    catchUp().catch((error: Error) => say(command, error.message));
  });
  addButton(command, text.runAnyway, run);
  const place = command.querySelector('[data-result]');
  if (place !== null) bringIntoView(place, command);
}
