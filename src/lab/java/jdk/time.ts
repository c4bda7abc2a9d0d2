// Instant, which holds a Date, and Duration, which holds milliseconds.
import { boxClass } from './boxes.ts';
import { InexactError } from './exceptions.ts';
import * as longs from './longs.ts';

const floorMod = (a: number, b: number): number => Number(longs.floorMod(a, b));

/** Throws InexactError well before JavaScript's Date ends, so that a zone's offset still fits. */
export function dateAt(epochMs: number): Date {
  if (Math.abs(epochMs) <= 8.53e15) return new Date(epochMs);
  throw new InexactError('The lab has no times more than 270,000 years from now.');
}

/** Java pads every year to four digits, and JavaScript pads one with a sign to six. */
export const isoText = (date: Date): string => date.toISOString().replace(/(?<=^[+-])0{1,2}/, '');

/** Converts between two units of TimeUnit, which are their milliseconds. */
export function convertTime(amount: number, fromMs: number, toMs: number): longs.Long {
  const [from = 1n, to = 1n] = [fromMs, toMs].map((ms) => BigInt(Math.round(ms * 1e6)));
  const result = (BigInt(Math.trunc(amount)) * from) / to;
  return longs.of(BigInt(longs.larger(longs.min, longs.smaller(result, longs.max))));
}

export function truncated(instant: Date, unitMs: number): Date {
  return new Date(instant.getTime() - floorMod(instant.getTime(), unitMs));
}

/** Both classes hash their seconds and their nanoseconds in this way. */
const hashOfMs = (ms: number): number =>
  (longs.hashCode(longs.ofDouble(Math.floor(ms / 1000))) +
    Math.imul(51, (((ms % 1000) + 1000) % 1000) * 1e6)) |
  0;

export const Instant = boxClass<Date>('java.time.Instant', {
  text: (date) => isoText(date).replace('.000', ''),
  hash: (date) => hashOfMs(date.getTime()),
  compare: (a, b) => compareMs(a.getTime(), b.getTime()),
});

export const Duration = boxClass<number>('java.time.Duration', {
  text: durationText,
  hash: hashOfMs,
  compare: compareMs,
});

function compareMs(a: number, b: number): number {
  return Math.sign(Math.floor(a / 1000) - Math.floor(b / 1000)) || ((a - b) * 1e6) | 0;
}

function durationText(ms: number): string {
  if (Math.abs(ms) > Number.MAX_SAFE_INTEGER)
    throw new InexactError('The lab cannot print a Duration of more than 285,000 years.');
  const parts = [
    [Math.trunc(ms / 3_600_000), 'H'],
    [Math.trunc(ms / 60_000) % 60, 'M'],
    [((ms % 60_000) / 1000).toFixed(9).replace(/\.?0+$/, ''), 'S'],
  ];
  return `PT${parts.map(([count, unit]) => (Number(count) === 0 ? '' : `${count}${unit}`)).join('') || '0S'}`;
}
