import type { ComponentChildren } from 'preact';
import { Icon } from '../../../ui/controls/icon.tsx';
import { Link } from './link.tsx';

interface Props {
  readonly title: string;
  /** The list that this page belongs to. */
  readonly parent?: { readonly to: string; readonly label: string };
  readonly children?: ComponentChildren;
}

/** The bar at the top of a view, with its title, tabs and controls. */
export function PageHead({ title, parent, children }: Props) {
  return (
    <header class="page-head">
      {parent && (
        <Link to={parent.to} class="parent">
          {parent.label}
          <Icon name="right" />
        </Link>
      )}
      <h1>{title}</h1>
      {children}
    </header>
  );
}
