import type { VNode } from 'preact';

/** A table whose first row is its header. */
export function TextTable({
  rows: [header = [], ...rows],
}: {
  readonly rows: readonly (readonly (string | number)[])[];
}): VNode {
  return (
    <div class="teach-scroll" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {header.map((cell, at) => (
              <th key={at} scope="col">
                {cell}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, y) => (
            <tr key={y}>
              {row.map((cell, x) => (
                <td key={x}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
