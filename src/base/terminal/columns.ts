import { padToWidth, textWidth } from './text-width.ts';

/** Lays out names in as many columns as fit, filled downwards. */
export function inColumns(names: readonly string[], available: number): string {
  for (let rows = 1; ; rows++) {
    const columns: string[][] = [];
    for (let at = 0; at < names.length; at += rows) columns.push(names.slice(at, at + rows));
    const widths = columns.map((column) => Math.max(...column.map(textWidth)) + 2);
    if (available < widths.reduce((sum, width) => sum + width, -2) && rows < names.length) continue;
    const lines = Array.from({ length: rows }, (_, row) => {
      const cells = columns.map((column) => column[row]).filter((cell) => cell !== undefined);
      return cells.map((cell, at) =>
        at === cells.length - 1 ? cell : padToWidth(cell, widths[at] ?? 0),
      );
    });
    return lines.map((cells) => `${cells.join('')}\n`).join('');
  }
}
