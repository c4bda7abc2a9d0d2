import { type ComponentChildren, render, type VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface DialogProps {
  readonly label: string;
  readonly class?: string | undefined;
  readonly role?: 'alertdialog' | undefined;
  /** Runs when the dialog is on the screen, to position it or to move the focus. */
  readonly onOpen?: (dialog: HTMLDialogElement) => void;
  readonly onClose: () => void;
  readonly children: (close: () => void) => ComponentChildren;
}

/** A modal dialog that is open while it is rendered. Escape closes it, and the focus returns. */
export function Dialog({ label, onOpen, onClose, children, ...look }: DialogProps): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    if (dialog.current === null) return;
    dialog.current.showModal();
    onOpen?.(dialog.current);
  }, []);
  return (
    <dialog ref={dialog} class={look.class} role={look.role} aria-label={label} onClose={onClose}>
      {children(() => dialog.current?.close())}
    </dialog>
  );
}

interface Look extends Pick<DialogProps, 'label' | 'role'> {
  /** Its CSS class. */
  readonly name: string;
}

/** Shows a view in a dialog of its own, which a click beside it closes too. Resolves when it has closed. */
export function showDialog(look: Look, view: DialogProps['children']): Promise<void> {
  const container = document.body.appendChild(document.createElement('div'));
  const closeOnBackdrop = (dialog: HTMLDialogElement): void =>
    dialog.addEventListener('mousedown', ({ target }) => target === dialog && dialog.close());
  return new Promise((resolve) => {
    const remove = (): void => {
      render(null, container);
      container.remove();
      resolve();
    };
    const { name, ...rest } = look;
    render(
      <Dialog {...rest} class={`dialog ${name}`} onOpen={closeOnBackdrop} onClose={remove}>
        {view}
      </Dialog>,
      container,
    );
  });
}

/** Like `showDialog`, for a dialog that a shortcut could open twice. */
export function showSingleDialog(look: Look, view: DialogProps['children']): void {
  if (document.querySelector(`dialog.${look.name}`) === null) void showDialog(look, view);
}
