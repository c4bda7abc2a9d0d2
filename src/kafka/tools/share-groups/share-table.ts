/** A column is as wide as its longest cell, but at least `width`. */
export type Column<Row> = readonly [
  title: string,
  width: number,
  cellOf: (row: Row) => string | number,
];

/** Returns a table as `kafka-share-groups.sh` prints it. `false` stands for a column that is left out. */
export function shareTable<Row>(
  rows: readonly Row[],
  columns: readonly (Column<Row> | false)[],
): string {
  const padded = columns
    .filter((column) => column !== false)
    .map(([title, width, cellOf], index, all) => {
      const cells = [title, ...rows.map((row) => String(cellOf(row)))];
      const longest = cells.reduce((most, cell) => Math.max(most, cell.length), width);
      return index === all.length - 1 ? cells : cells.map((cell) => cell.padEnd(longest));
    });
  return Array.from({ length: rows.length + 1 }, (_, line) =>
    padded.map((cells) => cells[line]).join(' '),
  ).join('\n');
}
