import type { LabHandle } from './lab-handle.ts';
import type { LessonContext } from './lesson-context.ts';
import { labReset, labWanted } from './page-signals.ts';
import { runCommand } from './run-command.ts';

/** Commands, files and web pages in the text: a click runs or opens them. */
export function connectCommands(lab: LabHandle, context: LessonContext): void {
  for (const command of document.querySelectorAll<HTMLElement>('lab-command')) {
    command.querySelector('[data-action="run"]')?.addEventListener('click', (event) => {
      // A click without a pointer comes from the keyboard, which then stays where it is.
      const takesFocus = event instanceof MouseEvent && 0 < event.detail;
      void runCommand({ lab, context, command, takesFocus });
    });
  }
  labReset.listen(() => {
    for (const place of document.querySelectorAll(
      'lab-command :is([data-run-state], [data-result])',
    ))
      place.replaceChildren();
  });
  for (const file of document.querySelectorAll<HTMLElement>('lab-file')) {
    file.querySelector('button')?.addEventListener('click', () => {
      const { machine = '', path = '' } = file.dataset;
      labWanted.send();
      void lab.openFile(machine, path);
    });
  }
  for (const button of document.querySelectorAll('[data-open-bridge]'))
    button.addEventListener('click', () => void lab.openBridge());
  for (const page of document.querySelectorAll<HTMLElement>('lab-page')) {
    page.querySelector('button')?.addEventListener('click', () => {
      labWanted.send();
      void lab.openPage(page.dataset['url'] ?? '');
    });
  }
}
