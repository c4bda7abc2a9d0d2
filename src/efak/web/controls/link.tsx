import type { ComponentChildren } from 'preact';
import { navigate } from '../page-state.ts';

/**
 * A link to another view. A plain click changes the view without loading the page again. Opening it
 * in a new tab also works.
 */
export function Link(props: {
  to: string;
  class?: string;
  isCurrent?: boolean;
  children: ComponentChildren;
}) {
  const follow = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    navigate(props.to);
  };
  return (
    <a
      href={props.to}
      class={props.class}
      aria-current={props.isCurrent ? 'page' : undefined}
      onClick={follow}
    >
      {props.children}
    </a>
  );
}
