import type { OutputMark } from '../lab/running-lab.ts';
import type { LabHandle } from './lab-handle.ts';
import type { LessonContext } from './lesson-context.ts';
import { labWanted } from './page-signals.ts';
import { terminalOf } from './terminal-of.ts';

/** Connects the links of `<Mark>`. A click highlights a line in a terminal or in the editor. */
export function connectMarks(lab: LabHandle, context: LessonContext): void {
  for (const mark of document.querySelectorAll<HTMLElement>('[data-mark]')) {
    mark.addEventListener('click', (event) => {
      event.preventDefault();
      labWanted.send();
      const show = mark.dataset['code'] === undefined ? showOutput : showCode;
      // The lab's panel shows why a start has failed.
      show(mark, lab, context).catch(() => undefined);
    });
  }
}

/** Returns the lines that the text marks in the output of a command. */
export function marksOf(command: HTMLElement): readonly OutputMark[] {
  const marks = document.querySelectorAll<HTMLElement>('[data-output]:not([data-terminal-id])');
  return [...marks].filter((mark) => lastBefore(mark, 'lab-command') === command).map(toOutputMark);
}

/** Returns the elements with a selector that come before another in the text. */
export function allBefore(element: Element, selector: string): readonly HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>(selector)].filter(
    (other) => other.compareDocumentPosition(element) === Node.DOCUMENT_POSITION_FOLLOWING,
  );
}

function lastBefore(element: Element, selector: string): HTMLElement | undefined {
  return allBefore(element, selector).at(-1);
}

function toOutputMark({ dataset }: HTMLElement): OutputMark {
  return { text: dataset['output'] ?? '', note: dataset['note'] };
}

async function showOutput(mark: HTMLElement, lab: LabHandle): Promise<void> {
  const command = lastBefore(mark, 'lab-command');
  const id =
    mark.dataset['terminalId'] ?? (command && terminalOf(command)) ?? lab.machines[0] ?? '';
  await lab.showPane(id);
  if (mark.dataset['output'] !== undefined) await lab.showOutput(id, toOutputMark(mark));
}

async function showCode(
  mark: HTMLElement,
  lab: LabHandle,
  { lesson }: LessonContext,
): Promise<void> {
  const file = lastBefore(mark, 'lab-file')?.dataset ?? {};
  const {
    code = '',
    to = code,
    path = file['path'] ?? lesson.lab.editorFiles[0] ?? '',
  } = mark.dataset;
  const machine = mark.dataset['on'] ?? file['machine'] ?? lab.machines[0] ?? '';
  await lab.openFile(machine, path, { text: code, lastText: to });
}
