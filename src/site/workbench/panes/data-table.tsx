import type { ComponentChildren, VNode } from 'preact';

export type Row = readonly ComponentChildren[];

interface TableProps {
  readonly caption: string;
  readonly head: readonly string[];
  readonly rows: readonly Row[];
  readonly empty?: string;
  /** The rows are the last known ones. */
  readonly isStale?: boolean;
  readonly class?: string;
  readonly above?: ComponentChildren;
  readonly below?: ComponentChildren;
}

/** A table with a heading. Its frame takes the focus, so that the keyboard can scroll a wide table. */
export function DataTable(props: TableProps): VNode {
  const { caption, head, rows, empty = '–', isStale = false, above, below } = props;
  return (
    <section class={`panel-section ${props.class ?? ''}`} data-stale={isStale || undefined}>
      <h3>{caption}</h3>
      {above}
      <section class="table-scroll" tabIndex={0} aria-label={caption}>
        <table aria-label={caption}>
          <Head names={head} />
          <tbody>
            {rows.map(([first, ...rest], row) => (
              <tr key={row}>
                <th scope="row">{first}</th>
                {rest.map((cell, column) => (
                  <td key={column}>{cell}</td>
                ))}
              </tr>
            ))}
            {rows.length === 0 && (
              <tr class="is-empty">
                <td colSpan={head.length}>{empty}</td>
              </tr>
            )}
          </tbody>
        </table>
      </section>
      {below}
    </section>
  );
}

export function Head({ names }: { readonly names: readonly string[] }): VNode {
  return (
    <thead>
      <tr>
        {names.map((name) => (
          <th key={name} scope="col">
            {name}
          </th>
        ))}
      </tr>
    </thead>
  );
}

/** The text carries a sign, so that the alert does not rely on colour. */
export function alertCell(text: string): VNode {
  return <span class="is-alert">{text}</span>;
}

/** Two lines are visible, and hovering shows the whole name. */
export function longNameCell(name: string): VNode {
  return (
    <span class="long-name" title={name}>
      {name}
    </span>
  );
}
