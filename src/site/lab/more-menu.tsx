import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import '../styles/more-menu.css';
import { IconButton } from './controls.tsx';

/**
 * A button that opens a list of further buttons. The list is a modal dialog, so no pane clips it and
 * the browser handles Escape and the focus.
 */
export function MoreMenu(props: { label: string; children: ComponentChildren }): VNode {
  const [isOpen, setOpen] = useState(false);
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const menu = dialog.current;
    const button = menu?.previousElementSibling?.getBoundingClientRect();
    if (!menu || !button) return;
    menu.showModal();
    menu.style.left = `${Math.max(0, button.right - menu.offsetWidth)}px`;
    menu.style.top = `${Math.min(button.bottom, innerHeight - menu.offsetHeight)}px`;
  }, [isOpen]);
  return (
    <>
      <IconButton
        icon="more"
        label={props.label}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      />
      {isOpen && (
        <dialog
          ref={dialog}
          class="more-menu"
          aria-label={props.label}
          // Closes before the chosen action runs, so that the action can move the focus.
          onClickCapture={() => dialog.current?.close()}
          onClose={() => setOpen(false)}
        >
          {props.children}
        </dialog>
      )}
    </>
  );
}
