const days = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const months = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];

/** The first three letters of a month, 0 to 11. */
export function shortMonth(month: number): string {
  return (months[month] ?? '').slice(0, 3);
}

type Part = (date: Date, atMs: number) => string;

const two = (value: number) => String(value).padStart(2, '0');
const hour12 = (date: Date) => date.getUTCHours() % 12 || 12;

const parts: Readonly<Record<string, Part>> = {
  '%': () => '%',
  a: (date) => (days[date.getUTCDay()] ?? '').slice(0, 3),
  A: (date) => days[date.getUTCDay()] ?? '',
  b: (date) => shortMonth(date.getUTCMonth()),
  B: (date) => months[date.getUTCMonth()] ?? '',
  c: (_, atMs) => formatDate('%a %b %e %H:%M:%S %Y', atMs, 'UTC'),
  C: (date) => two(Math.floor(date.getUTCFullYear() / 100)),
  d: (date) => two(date.getUTCDate()),
  D: (_, atMs) => formatDate('%m/%d/%y', atMs, 'UTC'),
  e: (date) => String(date.getUTCDate()).padStart(2),
  F: (_, atMs) => formatDate('%Y-%m-%d', atMs, 'UTC'),
  h: (date) => shortMonth(date.getUTCMonth()),
  H: (date) => two(date.getUTCHours()),
  I: (date) => two(hour12(date)),
  j: (date) => String(dayOfYear(date)).padStart(3, '0'),
  k: (date) => String(date.getUTCHours()).padStart(2),
  l: (date) => String(hour12(date)).padStart(2),
  m: (date) => two(date.getUTCMonth() + 1),
  M: (date) => two(date.getUTCMinutes()),
  n: () => '\n',
  N: (_, atMs) => `${String(Math.floor(atMs % 1000)).padStart(3, '0')}000000`,
  p: (date) => (date.getUTCHours() < 12 ? 'AM' : 'PM'),
  P: (date) => (date.getUTCHours() < 12 ? 'am' : 'pm'),
  r: (_, atMs) => formatDate('%I:%M:%S %p', atMs, 'UTC'),
  R: (_, atMs) => formatDate('%H:%M', atMs, 'UTC'),
  s: (_, atMs) => String(Math.floor(atMs / 1000)),
  S: (date) => two(date.getUTCSeconds()),
  t: () => '\t',
  T: (_, atMs) => formatDate('%H:%M:%S', atMs, 'UTC'),
  u: (date) => String(date.getUTCDay() || 7),
  w: (date) => String(date.getUTCDay()),
  x: (_, atMs) => formatDate('%m/%d/%y', atMs, 'UTC'),
  X: (_, atMs) => formatDate('%H:%M:%S', atMs, 'UTC'),
  y: (date) => two(date.getUTCFullYear() % 100),
  Y: (date) => String(date.getUTCFullYear()),
};

/**
 * Returns how far a zone such as `Asia/Shanghai` is ahead of UTC. An unknown zone is UTC, as in the C library. Without
 * one, a machine has the zone of the learner's computer, like Kafka's logs and the panes.
 */
export function zoneOffsetMs(timeZone: string | undefined, atMs: number): number {
  if (timeZone === undefined) return 0 - new Date(atMs).getTimezoneOffset() * 60_000;
  if (timeZone === 'UTC') return 0;
  // POSIX counts westwards: `CST-8` is ahead of UTC.
  const [, hours] = /^[A-Z]{3,}([-+]?\d+)$/.exec(timeZone) ?? [];
  if (hours !== undefined) return -Number(hours) * 3_600_000;
  try {
    const local = new Date(atMs).toLocaleString('sv', { timeZone });
    return Date.parse(`${local.replace(' ', 'T')}Z`) - Math.floor(atMs / 1000) * 1000;
  } catch {
    return 0;
  }
}

/** Formats a moment as `date +format` does. Simplified: a zone's name is its offset, such as `+08`. */
export function formatDate(format: string, momentMs: number, timeZone?: string): string {
  const offsetMs = zoneOffsetMs(timeZone, momentMs);
  const atMs = momentMs + offsetMs;
  const date = new Date(atMs);
  return format.replace(
    /%([-0_^#]?)(\d*):?([a-zA-Z%])/g,
    (all, flag: string, width: string, letter: string) => {
      if (/z/i.test(letter)) return zoneText(all, offsetMs);
      const part = Object.hasOwn(parts, letter) ? parts[letter] : undefined;
      if (part === undefined) return all;
      const text = part(date, letter === 's' ? momentMs : atMs);
      return letter === 'N' && width !== '' ? text.slice(0, Number(width)) : withFlag(text, flag);
    },
  );
}

/** `%z`, `%:z` and `%Z`. */
function zoneText(directive: string, offsetMs: number): string {
  const sign = offsetMs < 0 ? '-' : '+';
  const offset = sign + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  if (directive.endsWith('Z')) return offsetMs === 0 ? 'UTC' : offset.replace(/:(00)?/, '');
  return directive.includes(':') ? offset : offset.replace(':', '');
}

function withFlag(text: string, flag: string): string {
  if (flag === '-') return text.replace(/^[ 0]+(?=\d)/, '');
  if (flag === '_') return text.replace(/^0+(?=\d)/, (zeros) => ' '.repeat(zeros.length));
  return flag === '^' ? text.toUpperCase() : text;
}

function dayOfYear(date: Date): number {
  const start = Date.UTC(date.getUTCFullYear(), 0, 1);
  return Math.floor((date.getTime() - start) / 86_400_000) + 1;
}
