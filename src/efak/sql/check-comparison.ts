import { type ColumnName, type Expression, toNumber, type Value } from './expression.ts';
import { SqlError } from './sql-error.ts';

const equalities = ['=', '<>', '!=', 'IN'];
const orderings = ['<', '<=', '>', '>=', 'BETWEEN'];
const numberColumns: readonly ColumnName[] = ['partition', 'offset', 'timespan'];
const dateShape = '0000-00-00 00:00:00';

/** Throws SqlError for a comparison that would silently give a wrong or empty result. */
export function checkComparison(operator: string, parameters: readonly Expression[]): void {
  const isEquality = equalities.includes(operator);
  if (!isEquality && !orderings.includes(operator)) return;
  const column = parameters.find((each) => each.kind === 'column')?.name;
  for (const { value } of parameters.filter((each) => each.kind === 'literal')) {
    if (value === null) throw new SqlError('comparedWithNull');
    if (column !== undefined) checkValue(column, value, isEquality);
  }
}

function checkValue(column: ColumnName, value: Value, isEquality: boolean): void {
  if (numberColumns.includes(column) && toNumber(value) === null) {
    throw new SqlError('notBothNumbers', { number: column, other: `'${value}'` });
  }
  const shape = typeof value === 'string' ? value.replace(/\d/g, '0') : 'number';
  if (column === 'date' && !(isEquality ? shape === dateShape : dateShape.startsWith(shape))) {
    throw new SqlError('badDate', {
      example: "'2024-05-17 09:30:00'",
      condition: "LIKE '2024-05-17%'",
    });
  }
}
