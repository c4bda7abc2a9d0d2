import { focusLab, focusText } from './lab-focus.ts';
import { closeLab, coversText, isLabOpen, openLab } from './lab-view.ts';

/** F2 leads from the lab back to the reader's place in the step, and from the text to the pane in use. */
export function connectSwitchKey(lab: HTMLElement): void {
  const text = document.querySelector('main');
  const toText = () => {
    const step = document.querySelector('lesson-step[data-current]')?.parentElement ?? text;
    // While the sheet is open, the focus would scroll its target above it, out of the window.
    if (coversText()) closeLab();
    focusText([...(step?.querySelectorAll<HTMLElement>('a, button') ?? [])]);
  };
  const toLab = () => {
    openLab();
    focusLab(lab);
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'F2' || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    event.stopPropagation();
    if (lab.contains(document.activeElement)) toText();
    else toLab();
  };
  addEventListener('keydown', onKey, true);
  // Tab must not lead to controls that the sheet hides.
  text?.addEventListener('keyup', ({ key }) => {
    if (key === 'Tab' && coversText() && isLabOpen() && !lab.matches(':focus-within')) closeLab();
  });
}
