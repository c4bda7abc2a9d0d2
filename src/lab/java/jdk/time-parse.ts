// Reads times as a DateTimeFormatter does.
import { months, weekdays } from '../../../base/java/simple-date-format.ts';
import { dateMs, dayMs, daysIn, inRange, type LocalKind, timeMs } from './date-time.ts';
import { InexactError, notNull } from './exceptions.ts';
import { exception } from './throwables.ts';
import { timeFailure, ZoneOffset } from './zones.ts';

/** Each part of a text has an expression, whose groups have the letters of their fields. */
export interface Layout {
  readonly parts: readonly RegExp[];
  /** The ISO formats. Others take February 30 for that month's last day, and 24:00 for the next day's start. */
  readonly isStrict: boolean;
}

type Fields = Readonly<Record<string, string | undefined>>;

const offsets: Readonly<Record<string, string>> = {
  XX: 'Z|[+-]\\d{4}',
  XXX: 'Z|[+-]\\d\\d:\\d\\d',
};

const escaped = (text: string): string => text.replace(/[^\w\s]/g, '\\$&');
const isNumber = (run = ''): boolean => /^([yudHhmsS]+|MM?)$/.test(run);
const hasFixedWidth = (run: string): boolean => /^(([yudHhmsM])\2|S+)$/.test(run);

/** `following` counts the digits of the fixed numbers that follow at once. A number of any width leaves these. */
function expressionOf(run: string, following: number): string {
  const [letter = '', width] = [run[0]?.replace('u', 'y'), run.length];
  if (letter === "'") return escaped(run.slice(1, -1).replaceAll("''", "'") || "'");
  if (!/[a-z]/i.test(letter)) return escaped(run);
  if (/[YDkK]/.test(letter))
    throw new InexactError(`The lab cannot read a time whose pattern has ${run}.`);
  if (letter === 'a') return '(?<a>[AP]M)';
  if (/[XZ]/.test(letter)) return offsets[run] ?? '[+-]\\d{4}';
  if (!isNumber(run)) {
    const names = letter === 'E' ? weekdays : months;
    return `(?<${letter}>${names.map((name) => (width < 4 ? name.slice(0, 3) : name)).join('|')})`;
  }
  if (letter === 'y' && width === 2) return '(?<yy>\\d\\d)';
  if (letter === 'y' && width === 4) return `(?<y>\\d{4})(?!\\d{${following + 1}})`;
  if (hasFixedWidth(run)) return `(?<${letter}>\\d{${width}})`;
  return `(?<${letter}>\\d{${width},}(?=\\d{${following}})|\\d{${width}})`;
}

export function layoutOf(pattern: string): Layout {
  const runs = pattern.match(/''|'(?:[^']|'')+'|([a-zA-Z])\1*|./gs) ?? [];
  const parts = runs.map((run, at) => {
    const end = runs.findIndex((each, later) => later > at && !hasFixedWidth(each));
    const following = runs.slice(at + 1, end < 0 ? undefined : end).join('').length;
    // Unlike `u`, `y` is a year of an era, which has no year 0.
    return new RegExp(expressionOf(run, following) + (run[0] === 'y' ? '(?<era>)' : ''), 'y');
  });
  return { parts, isStrict: false };
}

const date = layoutOf('uuuu-MM-dd').parts;
const time = layoutOf('HH:mm').parts;
const seconds = /(?::(?<s>\d\d)(?:\.(?<S>\d{0,9}))?)?/y;

export const isoLayouts: Readonly<Record<LocalKind, Layout>> = {
  LocalDate: { parts: date, isStrict: true },
  LocalTime: { parts: [...time, seconds], isStrict: true },
  LocalDateTime: { parts: [...date, /T/iy, ...time, seconds], isStrict: true },
};

const instantParts = [
  ...[...date, /T/iy, ...layoutOf('HH:mm:ss').parts],
  ...[/(?:\.(?<S>\d{0,9}))?/y, /(?<offset>Z|[+-]\d\d:\d\d)/iy],
];

function failure(text: string, reason: string, cause: Error | null = null): Error {
  const shown = text.length > 64 ? `${text.slice(0, 64)}...` : text;
  const message = `Text '${shown}' could not be parsed${reason}`;
  return exception('java.time.format.DateTimeParseException', message, cause);
}

function fieldsIn(text: string, parts: readonly RegExp[]): Fields {
  const fields: Fields = {};
  let index = 0;
  for (const part of parts) {
    part.lastIndex = index;
    const found = part.exec(notNull(text));
    if (!found) throw failure(text, ` at index ${index}`);
    Object.assign(fields, found.groups);
    index = part.lastIndex;
  }
  if (index < text.length) throw failure(text, `, unparsed text found at index ${index}`);
  if (/^...0*[1-9]/.test(fields['S'] ?? ''))
    throw new InexactError(`The lab cannot read ${text}: its times end at the millisecond.`);
  return fields;
}

function dateOf({ y, yy, era, M, d, E }: Fields, isStrict: boolean): number | undefined {
  if ((y ?? yy) === undefined || M === undefined || d === undefined) return undefined;
  const year = Number(y ?? `20${yy}`);
  if (year === 0 && era !== undefined)
    throw timeFailure('Invalid value for YearOfEra (valid values 1 - 999999999/1000000000): 0');
  const month = /\d/.test(M) ? Number(M) : 1 + months.findIndex((name) => name.startsWith(M));
  const day = Number(d);
  const ms = dateMs(year, month, isStrict || day > 31 ? day : Math.min(day, daysIn(year, month)));
  if (E === undefined || weekdays[new Date(ms).getUTCDay()]?.startsWith(E)) return ms;
  throw timeFailure('Conflict found');
}

function hourOf({ H, h, a }: Fields): number | undefined {
  if (H !== undefined) return Number(H);
  if (h === undefined || a === undefined) return undefined;
  return (inRange('ClockHourOfAmPm', Number(h) || 12, 1, 12) % 12) + (a === 'PM' ? 12 : 0);
}

function timeOf(fields: Fields, isStrict: boolean): number | undefined {
  const [hour, { m, s, S }] = [hourOf(fields), fields];
  if (hour === undefined || (!m && s) || (!s && S)) return undefined;
  const fractionMs = Number((S ?? '').padEnd(3, '0').slice(0, 3));
  const restMs = timeMs(0, Number(m ?? 0), Number(s ?? 0)) + fractionMs;
  return !isStrict && hour === 24 && restMs === 0 ? dayMs : timeMs(hour) + restMs;
}

function resolve(fields: Fields, kind: LocalKind, isStrict: boolean): number {
  const [day, ofDay] = [dateOf(fields, isStrict), timeOf(fields, isStrict)];
  const lacks =
    (kind !== 'LocalTime' && day === undefined) || (kind !== 'LocalDate' && ofDay === undefined);
  if (lacks) throw timeFailure(`Unable to obtain ${kind} from TemporalAccessor`);
  return (day ?? 0) + (ofDay ?? 0);
}

/** Returns the milliseconds of a local time. Throws DateTimeParseException. */
export function parseLocal(kind: LocalKind, text: string, layout = isoLayouts[kind]): number {
  const fields = fieldsIn(text, layout.parts);
  try {
    return resolve(fields, kind, layout.isStrict);
  } catch (cause) {
    if (cause instanceof InexactError) throw cause;
    throw failure(text, `: ${(cause as Error).message}`, cause as Error);
  }
}

/** Throws DateTimeParseException. */
export function parseInstant(text: string): Date {
  // An Instant also takes a leap second, and 24:00.
  const fields = fieldsIn(text?.replace(/(?<=23:59:)60/, '59'), instantParts);
  try {
    const offset = ZoneOffset.of(fields['offset']?.toUpperCase() ?? '');
    return new Date(offset.epochMsOf((dateOf(fields, true) ?? 0) + (timeOf(fields, false) ?? 0)));
  } catch (cause) {
    throw failure(text, ' at index 0', cause as Error);
  }
}
