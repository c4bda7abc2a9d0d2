import { keepingPlace } from '../frame/keep-place.ts';
import { focusText } from './lab-focus.ts';

/** Without room for 400 px of text and 80 columns, the lab is a sheet over the lower part of the text. */
export const isSheet = matchMedia('(max-width: 67.49rem)');

const root = document.documentElement;
/** The sheet has closed, and the history has yet to go back from its entry. */
let isLeavingEntry = false;

interface EntryState {
  /** `public/appearance.js` reads this, so that a reload finds the page as it was. */
  readonly isLabOpen?: boolean;
  /** The entry was added for the sheet, so that the back gesture closes it and stays on the page. */
  readonly isForSheet?: boolean;
}

/** Whether the sheet takes the whole window, as at 200 % zoom. */
export function coversText(): boolean {
  return isSheet.matches && matchMedia('(max-height: 30rem)').matches;
}

export function isLabOpen(): boolean {
  return root.classList.contains('with-lab');
}

export function openLab(): void {
  if (isLabOpen()) return;
  if (isSheet.matches && !isLeavingEntry) addSheetEntry();
  show(true);
}

export function closeLab(): void {
  if (!isLabOpen()) return;
  // The history responds later, and a previewed page may have added entries of its own.
  show(false);
  if (!isSheet.matches || !entryState()?.isForSheet || isLeavingEntry) return;
  isLeavingEntry = true;
  history.back();
}

function addSheetEntry(): void {
  // The reader can scroll the text above the sheet. Going back must not undo that.
  history.scrollRestoration = 'manual';
  history.replaceState({ ...entryState(), isLabOpen: false }, '');
  history.pushState({ isForSheet: true, isLabOpen: true }, '');
  history.scrollRestoration = 'auto';
}

export function followHistory(): void {
  addEventListener('popstate', () => {
    const isOpen = entryState()?.isLabOpen;
    const isReopened = isLeavingEntry && isLabOpen();
    isLeavingEntry = false;
    if (isReopened) addSheetEntry();
    // A link within the page adds an entry without a state.
    else if (isSheet.matches && isOpen !== undefined) show(isOpen);
    else noteInHistory();
    setTimeout(() => {
      history.scrollRestoration = 'auto';
    }, 500);
  });
}

function show(isOpen: boolean): void {
  const hadFocus = document.querySelector('[data-lab-panel]:focus-within') !== null;
  keepingPlace(() => root.classList.toggle('with-lab', isOpen));
  noteInHistory();
  if (isOpen || !hadFocus) return;
  focusText([...document.querySelectorAll<HTMLElement>('[data-action="open-lab"]')]);
}

function entryState(): EntryState | null {
  return history.state;
}

function noteInHistory(): void {
  history.replaceState({ ...entryState(), isLabOpen: isLabOpen() }, '');
}
