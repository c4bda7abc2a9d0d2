import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LearnerView } from '../../../../class/messages/server-messages.ts';
import { selection } from '../selection.tsx';

export interface Marking {
  readonly previous: (() => void) | undefined;
  readonly next: (() => void) | undefined;
  /** Continues with the next learner if the keyboard has asked for that. */
  onSaved(): void;
}

/** Whether the keyboard has opened the panel. The marker then wants to type the points. */
let isByKeyboard = false;

const pointsField = () => document.querySelector<HTMLInputElement>('.teach-side [name=points]');

function commandOf({
  key,
  altKey,
  ctrlKey,
  metaKey,
}: KeyboardEvent): 'save' | 'previous' | 'next' | undefined {
  if (key === 'Enter' && (ctrlKey || metaKey)) return 'save';
  if (altKey && key === 'ArrowUp') return 'previous';
  return altKey && key === 'ArrowDown' ? 'next' : undefined;
}

/** Moves through `listed` with Alt and the arrow keys. Ctrl+Enter saves the mark first. */
export function useMarking(listed: readonly LearnerView[], learner: LearnerView): Marking {
  const at = listed.findIndex(({ id }) => id === learner.id);
  const opener = (other: LearnerView | undefined) =>
    other &&
    (() => {
      selection.value = { learner: other.id };
    });
  const [previous, next] = [opener(listed[at - 1]), opener(listed[at + 1])];
  const continues = useRef(false);
  const go = (open: (() => void) | undefined) => {
    isByKeyboard = open !== undefined;
    open?.();
  };
  useLayoutEffect(() => {
    if (isByKeyboard) pointsField()?.select();
    if (isByKeyboard) pointsField()?.focus();
    isByKeyboard = false;
    document
      .querySelector('.teach-scroll tr[aria-current=true]')
      ?.scrollIntoView({ block: 'nearest' });
  }, []);
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const command = document.querySelector('dialog[open]') ? undefined : commandOf(event);
      if (command === undefined) return;
      event.preventDefault();
      continues.current = command === 'save';
      if (command === 'save') pointsField()?.form?.requestSubmit();
      else go({ previous, next }[command]);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  });
  const onSaved = () => {
    if (continues.current && selection.value.learner === learner.id) go(next);
    continues.current = false;
  };
  return { previous, next, onSaved };
}
