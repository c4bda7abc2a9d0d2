import { visibleText } from '../people/display-name.ts';
import type { Row } from './headers.ts';
import { RosterError } from './roster-error.ts';

const columnsMax = 256;
const entities: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
};

/** Registrars' systems also export Excel 2003's XML and name it `.xls`. */
export function isSpreadsheetXml(text: string): boolean {
  return /<(\w+:)?Workbook\b[^>]*urn:schemas-microsoft-com:office:spreadsheet/.test(
    text.slice(0, 4_000),
  );
}

/** Throws RosterError if the file is cut off, because it then lacks people. */
export function sheetsOfXml(xml: string): readonly { name: string; rows: readonly Row[] }[] {
  if (!/<\/(\w+:)?Workbook>\s*$/.test(xml.slice(-200))) throw new RosterError('webPage');
  return elements(xml, 'Worksheet').map((sheet) => ({
    name: decoded(attribute(sheet, 'Name') ?? ''),
    rows: elements(sheet, 'Row').map(cellsOf),
  }));
}

function cellsOf(row: string): Row {
  const cells: string[] = [];
  const skipTo = (column: number) => {
    while (cells.length < Math.min(column, columnsMax)) cells.push('');
  };
  for (const cell of elements(row, 'Cell')) {
    skipTo(Number(attribute(cell, 'Index') ?? 0) - 1);
    const [data = ''] = elements(cell, 'Data');
    const text = data.slice(data.indexOf('>') + 1).replaceAll(/<!\[CDATA\[|\]\]>/g, '');
    cells.push(visibleText(decoded(text.replaceAll(/<[^<>]*>/g, ''))));
    skipTo(cells.length + Number(attribute(cell, 'MergeAcross') ?? 0));
  }
  return cells;
}

/** Returns each element from its attributes to its closing tag. These elements do not nest. */
function elements(xml: string, name: string): readonly string[] {
  const [, ...parts] = xml.split(new RegExp(`<(?:\\w+:)?${name}(?=[\\s/>])`));
  return parts.map((part) => part.split(new RegExp(`</(?:\\w+:)?${name}>`), 1)[0] ?? '');
}

function attribute(element: string, name: string): string | undefined {
  return new RegExp(`\\b${name}="([^"]*)"`).exec(element.slice(0, element.indexOf('>')))?.[1];
}

function decoded(text: string): string {
  return text.replaceAll(/&(?:#(\d{1,6}|x[\da-f]{1,5})|(\w+));/gi, (whole, code, name) =>
    code ? String.fromCodePoint(Number(`0${code}`)) : (entities[name] ?? whole),
  );
}
