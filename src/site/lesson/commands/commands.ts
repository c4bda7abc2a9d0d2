import type { LessonContext } from '../../content/lesson-context.ts';
import { labReset, labRewound, labWanted, stepChecked } from '../../frame/page-signals.ts';
import type { LabHandle } from '../lab-handle.ts';
import { connectEditable } from './command-source.ts';
import { allBefore } from './marks.ts';
import { clearFailures, runCommand } from './run-command.ts';
import { afterQueuedCommands } from './run-turns.ts';
import { stopProgram } from './stop-program.ts';

/** Commands, files and web pages in the text: a click runs or opens them. */
export function connectCommands(lab: LabHandle, context: LessonContext): void {
  document.querySelector('.command-note:not(details *)')?.classList.add('is-first');
  for (const command of document.querySelectorAll<HTMLElement>('lab-command')) {
    command.querySelector('[data-action="run"]')?.addEventListener('click', (event) => {
      // A click without a pointer comes from the keyboard, which then stays where it is.
      const takesFocus = event instanceof MouseEvent && event.detail > 0;
      void runCommand({ lab, context, command, takesFocus });
    });
  }
  for (const command of document.querySelectorAll<HTMLElement>('lab-stop'))
    command
      .querySelector('button')
      ?.addEventListener('click', () => void stopProgram({ lab, context, command }));
  for (const words of document.querySelectorAll<HTMLElement>('.command [data-editable]'))
    connectEditable(words, context.text.ownWords);
  for (const choices of document.querySelectorAll('.command-choices'))
    choices.addEventListener('input', ({ target }) => showChoice(choices, target));
  stepChecked.listen(({ step, passed }) => {
    const checklist = document.querySelector(`lesson-step[data-step="${step}"]`);
    if (!passed || checklist === null) return;
    const earlier = allBefore(checklist, 'lab-command');
    clearFailures((command) => earlier.includes(command));
  });
  labReset.listen(() => clearResults(document, ':is(lab-command, lab-stop)'));
  labRewound.listen((reached) => {
    for (const { id } of context.lesson.lab.steps.filter(({ id }) => !reached.includes(id)))
      clearResults(document.getElementById(id), ':is(lab-command, lab-stop)[data-phase=ended]');
  });
  for (const file of document.querySelectorAll<HTMLElement>('lab-file')) {
    file.querySelector('button')?.addEventListener('click', () => {
      const { machine = '', path = '' } = file.dataset;
      labWanted.send();
      void afterQueuedCommands().then(() => lab.openFile(machine, path));
    });
  }
  for (const button of document.querySelectorAll('[data-open-bridge]'))
    button.addEventListener('click', () => void lab.openBridge());
  for (const page of document.querySelectorAll<HTMLElement>('lab-page')) {
    page.querySelector('button')?.addEventListener('click', () => {
      labWanted.send();
      void afterQueuedCommands().then(() => lab.openPage(page.dataset['url'] ?? ''));
    });
  }
}

function clearResults(parent: ParentNode | null, blocks: string): void {
  const places = parent?.querySelectorAll(`${blocks} :is([data-run-state], [data-result])`);
  for (const place of places ?? []) place.replaceChildren();
}

/** Writes the value that the learner has just chosen or typed into the command. */
function showChoice(choices: Element, input: EventTarget | null): void {
  if (!(input instanceof HTMLInputElement)) return;
  // The value becomes a word of a command line, and a part of a topic's name.
  input.value = input.value.normalize('NFKC').replace(/[^\w.-]/g, '');
  if (input.value === '') return;
  for (const other of choices.querySelectorAll('input')) {
    if (other.type === 'radio') other.checked = other.value === input.value;
    else if (other !== input) other.value = '';
  }
  for (const place of choices.parentElement?.querySelectorAll('code var') ?? [])
    place.textContent = input.value;
}
