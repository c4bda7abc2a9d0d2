/** Null means unknown, as in SQL. A whole number is a bigint only if a number would round it. */
export type Value = string | number | bigint | boolean | null;

export const columnNames = [
  'partition',
  'offset',
  'msg',
  'timespan',
  'date',
  'key',
  'headers',
] as const;
export type ColumnName = (typeof columnNames)[number];

/** A record as a row. Columns are decoded when they are first needed. */
export type Row = Readonly<Record<ColumnName, Value>>;

export const aggregateNames = ['COUNT', 'SUM', 'AVG', 'MIN', 'MAX'] as const;
export type AggregateName = (typeof aggregateNames)[number];

/** A checked expression. It has data only, no code of the user. */
export type Expression =
  | { readonly kind: 'literal'; readonly value: Value }
  | { readonly kind: 'column'; readonly name: ColumnName }
  | {
      readonly kind: 'call';
      readonly name: string;
      readonly apply: SqlFunction;
      readonly parameters: readonly Expression[];
    }
  | {
      readonly kind: 'aggregate';
      readonly name: AggregateName;
      /** Undefined for `count(*)`. */
      readonly parameter: Expression | undefined;
      readonly isDistinct: boolean;
    };

export type SqlFunction = (...values: readonly Value[]) => Value;

/**
 * Computes an expression. `group` has the rows that an aggregate function summarizes. Columns come
 * from its first row.
 */
export function evaluate(expression: Expression, group: readonly Row[]): Value {
  switch (expression.kind) {
    case 'literal':
      return expression.value;
    case 'column':
      return group[0]?.[expression.name] ?? null;
    case 'call':
      return expression.apply(...expression.parameters.map((each) => evaluate(each, group)));
    case 'aggregate':
      return aggregate(expression, group);
  }
}

export function hasAggregate(expression: Expression): boolean {
  if (expression.kind === 'aggregate') return true;
  return expression.kind === 'call' && expression.parameters.some(hasAggregate);
}

function aggregate(
  { name, parameter, isDistinct }: Extract<Expression, { kind: 'aggregate' }>,
  group: readonly Row[],
): Value {
  if (parameter === undefined) return group.length;
  const all = group.map((row) => evaluate(parameter, [row])).filter((value) => value !== null);
  const values = isDistinct ? [...new Set(all)] : all;
  if (name === 'COUNT') return values.length;
  if (name === 'MIN' || name === 'MAX') {
    const sign = name === 'MIN' ? 1 : -1;
    return values.reduce<Value>(
      (best, value) => (best === null || (compare(value, best) ?? 0) * sign < 0 ? value : best),
      null,
    );
  }
  const numbers = values.map(toExact).filter((value) => value !== null);
  if (numbers.length === 0) return null;
  const sum = numbers.reduce((total, value) => calculate('+', total, value), 0);
  return name === 'SUM' ? sum : Number(sum) / numbers.length;
}

/**
 * Returns a negative number, 0 or a positive number. Null if a value is unknown, or if a text that is
 * no number is compared with a number.
 */
export function compare(a: Value, b: Value): number | null {
  if (a === null || b === null) return null;
  if (typeof a === 'string' && typeof b === 'string') return Number(b < a) - Number(a < b);
  const [x, y] = [toExact(a), toExact(b)];
  return x === null || y === null ? null : Number(y < x) - Number(x < y);
}

type Exact = number | bigint;

const operations = {
  '+': [(a: number, b: number) => a + b, (a: bigint, b: bigint) => a + b],
  '-': [(a: number, b: number) => a - b, (a: bigint, b: bigint) => a - b],
  '*': [(a: number, b: number) => a * b, (a: bigint, b: bigint) => a * b],
  '%': [(a: number, b: number) => a % b, (a: bigint, b: bigint) => a % b],
  '/': [(a: number, b: number) => a / b, undefined],
} as const;
export type Operation = keyof typeof operations;

/** Whole numbers keep all their digits, except in a division. */
export function calculate(operation: Operation, a: Exact, b: Exact): Exact {
  const [rounding, exact] = operations[operation];
  const rounded = rounding(Number(a), Number(b));
  const areWhole = [a, b].every((each) => typeof each === 'bigint' || Number.isSafeInteger(each));
  if (exact === undefined || !areWhole || !Number.isFinite(rounded)) return rounded;
  return toExact(String(exact(BigInt(a), BigInt(b)))) ?? rounded;
}

/** Like `toNumber`, but keeps whole numbers of up to 65 digits as they are. */
export function toExact(value: Value): Exact | null {
  if (typeof value === 'bigint') return value;
  const number = toNumber(value);
  const isLong =
    typeof value === 'string' &&
    !Number.isSafeInteger(number) &&
    /^\s*[+-]?\d{16,65}\s*$/.test(value);
  return isLong ? BigInt(value) : number;
}

export function toNumber(value: Value): number | null {
  if (value === null || typeof value === 'number') return value;
  if (typeof value !== 'string') return Number(value);
  return /^\s*[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?\s*$/i.test(value) ? Number(value) : null;
}

export function toText(value: Value): string | null {
  return value === null ? null : String(value);
}

/** Whether a condition holds. Null if that is unknown. */
export function toTruth(value: Value): boolean | null {
  const number = toNumber(value);
  return number === null ? null : number !== 0;
}
