import { writeCsv } from 'hucre/csv';
import { writeXlsx } from 'hucre/xlsx';
import type { GradeRows } from './gradebook.ts';

/** Excel reads UTF-8 only after a byte order mark. Text that begins like a formula gets an apostrophe. */
export function gradebookCsv(rows: GradeRows): string {
  return writeCsv(rows, { bom: true, escapeFormulae: true, lineSeparator: '\r\n' });
}

export function gradebookXlsx(rows: GradeRows, name: string): Promise<Uint8Array> {
  const columns = (rows[0] ?? []).map(() => ({ width: 16 }));
  return writeXlsx({ sheets: [{ name, rows, columns, freezePane: { rows: 1, columns: 2 } }] });
}
