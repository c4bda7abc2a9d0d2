/** A unit's name, and how many milliseconds or bytes it has. */
export type Unit = readonly [name: string, factor: number];

const timeUnits: readonly Unit[] = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
  ['ms', 1],
];
const sizeUnits: readonly Unit[] = [
  ['GiB', 2 ** 30],
  ['MiB', 2 ** 20],
  ['KiB', 2 ** 10],
  ['B', 1],
];
const longMax = '9223372036854775807';

const choices: Readonly<Record<string, readonly string[]>> = {
  'cleanup.policy': ['delete', 'compact', 'compact,delete'],
  'compression.type': ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd'],
  'message.timestamp.type': ['CreateTime', 'LogAppendTime'],
};

/** Returns the values of a setting that has only a few. They include the current one. */
export function choicesOf(name: string, value: string): readonly string[] | undefined {
  const known = /^(true|false)$/.test(value) ? ['true', 'false'] : choices[name];
  return known && [...new Set([...known, value])];
}

/** Returns the units of a setting, the largest first. */
export function unitsOf(name: string): readonly Unit[] {
  if (name.endsWith('.ms')) return timeUnits;
  return name.endsWith('.bytes') ? sizeUnits : [];
}

/** Returns the value that means "no limit", if the setting has one. */
export function unlimitedOf(name: string): string | undefined {
  if (/^(log\.)?retention\.(ms|bytes)$/.test(name)) return '-1';
  return /^flush\.|^max\.compaction\.|\.max\.ms$/.test(name) ? longMax : undefined;
}

/** Returns a value in the largest unit that divides it, so that nothing is rounded. */
export function inUnit(
  name: string,
  value: string,
): readonly [amount: string, unit?: Unit | undefined] {
  const units = unitsOf(name);
  const unit =
    /^[1-9]\d{0,14}$/.test(value) && units.find(([, factor]) => Number(value) % factor === 0);
  return unit ? [String(Number(value) / unit[1]), unit] : [value, units.at(-1)];
}

/** Converts an amount to milliseconds or bytes. Kafka judges other text, such as -1. */
export function fromUnit(amount: string, factor: number): string {
  const isNumber = factor !== 1 && /^\d*\.?\d+$/.test(amount);
  return isNumber ? String(Math.round(Number(amount) * factor)) : amount;
}

/** Whether a change can make Kafka delete records. `after` is undefined for an unknown default. */
export function mayDeleteRecords(name: string, before: string, after: string | undefined): boolean {
  if (name === 'cleanup.policy')
    return after?.split(',').some((each) => !before.includes(each)) ?? true;
  const limitOf = (value = '0') => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  return name.startsWith('retention.') && limitOf(after) < limitOf(before);
}
