import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { text } from '../page-state.ts';

interface Props {
  readonly label: string;
  /** The dialog's heading. It defaults to the label. */
  readonly title?: string;
  readonly class?: string;
  readonly children: (close: () => void) => ComponentChildren;
}

/** A button that opens a modal dialog. Its content starts anew each time. */
export function DialogButton({ label, title = label, children, ...rest }: Props) {
  const isOpen = useSignal(false);
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector('input')?.focus();
  }, [isOpen.value]);
  const setOpen = (isNow: boolean) => () => {
    isOpen.value = isNow;
  };
  const close = () => dialog.current?.close();
  return (
    <>
      <button type="button" class={rest.class} onClick={setOpen(true)}>
        {label}
      </button>
      {isOpen.value && (
        <dialog ref={dialog} aria-labelledby={heading} onClose={setOpen(false)}>
          <header>
            <h2 id={heading}>{title}</h2>
            <button type="button" class="plain end" onClick={close}>
              {text.close}
            </button>
          </header>
          {children(close)}
        </dialog>
      )}
    </>
  );
}
