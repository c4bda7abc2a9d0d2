import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { Dialog } from '../../../ui/controls/dialog.tsx';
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
  const setOpen = (isNow: boolean) => () => {
    isOpen.value = isNow;
  };
  return (
    <>
      <button type="button" class={rest.class} onClick={setOpen(true)}>
        {label}
      </button>
      {isOpen.value && (
        <Dialog
          class="dialog form-dialog"
          label={title}
          onOpen={(dialog) => dialog.querySelector('input')?.focus()}
          onClose={setOpen(false)}
        >
          {(close) => (
            <>
              <header>
                <h2>{title}</h2>
                <button type="button" class="plain end" onClick={close}>
                  {text.close}
                </button>
              </header>
              {children(close)}
            </>
          )}
        </Dialog>
      )}
    </>
  );
}
