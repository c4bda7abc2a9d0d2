import { JavaError } from './java-error.ts';

const dayMs = 86_400_000;
export const months: readonly string[] =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
export const weekdays: readonly string[] =
  'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

/** The letters that stand for a number. Weeks are those of the United States. */
const numbers: Readonly<Record<string, (date: Date) => number>> = {
  y: (date) => date.getUTCFullYear(),
  Y: (date) => endOfWeek(date).getUTCFullYear(),
  M: (date) => date.getUTCMonth() + 1,
  L: (date) => date.getUTCMonth() + 1,
  w: (date) => Math.ceil(dayOfYear(endOfWeek(date)) / 7),
  W: (date) => Math.ceil((date.getUTCDate() + 6 - date.getUTCDay()) / 7),
  D: dayOfYear,
  d: (date) => date.getUTCDate(),
  F: (date) => Math.ceil(date.getUTCDate() / 7),
  u: (date) => date.getUTCDay() || 7,
  H: (date) => date.getUTCHours(),
  k: (date) => date.getUTCHours() || 24,
  K: (date) => date.getUTCHours() % 12,
  h: (date) => date.getUTCHours() % 12 || 12,
  m: (date) => date.getUTCMinutes(),
  s: (date) => date.getUTCSeconds(),
  S: (date) => date.getUTCMilliseconds(),
};

const zone = '(Z|(?:UTC|GMT)(?![+-])|(?:GMT)?[+-]\\d\\d?(?::?\\d\\d)?)';
const anyName = (names: readonly string[]) =>
  `(${[...names, ...names.map((name) => name.slice(0, 3))].join('|')})`;

/** What the letters that stand for a text can read. */
const texts: Readonly<Record<string, string>> = {
  M: anyName(months),
  L: anyName(months),
  E: anyName(weekdays),
  G: '(AD)',
  a: '([AP]M)',
  z: zone,
  Z: zone,
  X: zone,
};

/** A run of one letter, or text that stands for itself. */
type Token = { readonly letter: string; readonly count: number } | string;

/**
 * Java's SimpleDateFormat in UTC and in English. Like Java, it reads 13 as a month of the next year, and ignores text
 * after the date. Simplified: it reads no weeks and no names of time zones except UTC and GMT.
 */
export class SimpleDateFormat {
  readonly #tokens: readonly Token[];
  readonly #reader: RegExp;

  /** Throws JavaError if the pattern is invalid. */
  constructor(pattern: string) {
    this.#tokens = Array.from(pattern.matchAll(/''|'((?:[^']|'')+)'|([a-zA-Z])\2*|./gs), tokenOf);
    this.#reader = new RegExp(`^${this.#tokens.map(expressionOf).join('')}`, 'i');
  }

  /** Writes the time of a zone that is `offsetMinutes` ahead of UTC. */
  format(date: Date, offsetMinutes = 0): string {
    const local = new Date(date.getTime() + offsetMinutes * 60_000);
    return this.#tokens.map((token) => formatToken(token, local, offsetMinutes)).join('');
  }

  /** Returns undefined if the text does not match. */
  parse(text: string): Date | undefined {
    const found = this.#reader.exec(text)?.slice(1);
    if (found === undefined) return undefined;
    const fields = this.#tokens.filter((token) => typeof token !== 'string');
    const values = fields.map(({ letter, count }, index) => [
      letter,
      readField(letter, count, found[index] ?? ''),
    ]);
    const date = dateOf(Object.fromEntries(values));
    return Number.isNaN(date.getTime()) ? undefined : date;
  }
}

function tokenOf([text, quoted, letter]: RegExpMatchArray): Token {
  const refuse = (problem: string) => new JavaError('java.lang.IllegalArgumentException', problem);
  if (text === "'") throw refuse('Unterminated quote');
  if (letter === undefined) return (quoted ?? text).replaceAll("''", "'");
  if (letter in numbers || letter in texts) return { letter, count: text.length };
  throw refuse(`Illegal pattern character '${letter}'`);
}

function isNumber(token: Token | undefined): boolean {
  if (typeof token !== 'object') return false;
  return token.letter in numbers && !(token.letter in texts && token.count >= 3);
}

/** The number of letters limits a number only if another number follows at once. */
function expressionOf(token: Token, index: number, tokens: readonly Token[]): string {
  if (typeof token === 'string') return token.replace(/[^\w\s]/g, '\\$&');
  if (!isNumber(token)) return ` *${texts[token.letter]}`;
  return isNumber(tokens[index + 1]) ? ` *(\\d{${token.count}})` : ' *(\\d+)';
}

function formatToken(token: Token, date: Date, offsetMinutes: number): string {
  if (typeof token === 'string') return token;
  const { letter, count } = token;
  if (isNumber(token)) {
    const number = numbers[letter]?.(date) ?? 0;
    const isShortYear = count === 2 && letter.toLowerCase() === 'y';
    return String(isShortYear ? number % 100 : number).padStart(count, '0');
  }
  if (texts[letter] === zone) return formatZone(letter, count, offsetMinutes);
  const name = letter === 'E' ? weekdays[date.getUTCDay()] : months[date.getUTCMonth()];
  const others: Readonly<Record<string, string>> = {
    G: 'AD',
    a: date.getUTCHours() < 12 ? 'AM' : 'PM',
  };
  return others[letter] ?? name?.slice(0, count < 4 ? 3 : undefined) ?? '';
}

function formatZone(letter: string, count: number, minutes: number): string {
  if (minutes === 0 && letter === 'X') return 'Z';
  if (minutes === 0 && letter === 'z') return count < 4 ? 'UTC' : 'Coordinated Universal Time';
  const sign = minutes < 0 ? '-' : '+';
  const offset = sign + new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  if (letter === 'z') return `GMT${offset}`;
  if (letter === 'Z' || count === 2) return offset.replace(':', '');
  return count === 1 ? offset.slice(0, 3) : offset;
}

/** A time zone is in minutes, and `a` in hours. */
function readField(letter: string, count: number, text: string): number {
  if (texts[letter] === zone) {
    const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d?):?(\d\d)?/.exec(text) ?? [];
    return (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes));
  }
  if (letter === 'a') return /p/i.test(text) ? 12 : 0;
  const number = Number(text);
  if (Number.isNaN(number)) {
    return 1 + months.findIndex((name) => name.toLowerCase().startsWith(text.toLowerCase()));
  }
  // Java's century moves with the clock: it ends 20 years from now.
  const isShortYear = letter === 'y' && count <= 2 && text.length === 2;
  return isShortYear ? 1950 + ((number + 50) % 100) : number;
}

function dateOf(fields: Readonly<Record<string, number>>): Date {
  const { Y = 1970, y = Y, L = 1, M = L, D = 1, d = D, h = 0, K = h % 12, a = 0 } = fields;
  const { k = K + a, H = k % 24, m = 0, s = 0, S = 0, z = 0, Z = z, X = Z } = fields;
  const date = new Date(0);
  date.setUTCFullYear(y, M - 1, d);
  date.setUTCHours(H, m - X, s, S);
  return date;
}

function dayOfYear(date: Date): number {
  return Math.floor((date.getTime() - Date.UTC(date.getUTCFullYear(), 0)) / dayMs) + 1;
}

function endOfWeek(date: Date): Date {
  return new Date(date.getTime() + (6 - date.getUTCDay()) * dayMs);
}
