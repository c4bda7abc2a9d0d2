import { batch, signal } from '@preact/signals';
import { fill, textsWith } from '../../ui/translate.ts';
import type { TimeLag } from '../collect/offset-clock.ts';
import { efakTexts } from './texts/efak-texts.ts';
import { serverWordsIn } from './texts/server-words.ts';

/** The logged-in user, from `/api/session`. */
export interface Session {
  readonly username: string;
  readonly role: string;
  readonly mustChange: boolean;
  readonly clusters: readonly string[];
}

/** Undefined until the server has responded, null if nobody is logged in. */
export const session = signal<Session | null | undefined>(undefined);

/** In the lab's preview, the page has no origin. It cannot store anything there, or start a download. */
export const isInLab = globalThis.origin === 'null';
const languageKey = 'efak-language';

document.documentElement.lang = storedLanguage() ?? document.documentElement.lang;
const language = document.documentElement.lang.startsWith('zh') ? 'zh' : 'en';
/** The lab's preview adds the course's own texts to the page. */
const courseTexts = document.querySelector<HTMLMetaElement>('meta[name=brokerlab-texts]');
const ownTexts = JSON.parse(courseTexts?.content ?? '{}');
export const text = textsWith(efakTexts, language, ownTexts);
export const { problemWords, errorWords, deliveryWords } = serverWordsIn(language, ownTexts);
if (courseTexts !== null) document.documentElement.lang = courseTexts.lang;
const locale = language === 'zh' ? 'zh-CN' : 'en-GB';

/**
 * The path of the current view. In the lab's preview the page has another address, which `baseURI`
 * contains.
 */
export const path = signal(new URL(document.baseURI).pathname);

/** The query of the current view. It holds filters and sorting, so that a link shows the same. */
export const query = signal(new URL(document.baseURI).searchParams);

export function navigate(to: string): void {
  history.pushState(null, '', to);
  showAddress(new URL(to, document.baseURI));
  scrollTo(0, 0);
}

/** Changes parts of the query, without a new entry in the browser's history. '' removes a part. */
export function changeQuery(changes: Readonly<Record<string, string>>): void {
  const changed = queryOf({ ...Object.fromEntries(query.value), ...changes });
  history.replaceState(null, '', `${path.value}${changed}`);
  query.value = new URLSearchParams(changed);
}

/** Returns `?a=1` with the values that are not empty, or ''. */
export function queryOf(values: Readonly<Record<string, string>>): string {
  const written = new URLSearchParams(
    Object.entries(values).filter(([, value]) => value !== ''),
  ).toString();
  return written === '' ? '' : `?${written}`;
}

function showAddress({ pathname, search }: URL): void {
  batch(() => {
    path.value = pathname;
    query.value = new URLSearchParams(search);
  });
}

addEventListener('popstate', () => showAddress(new URL(location.href)));

export function switchLanguage(): void {
  localStorage.setItem(languageKey, language === 'zh' ? 'en' : 'zh-CN');
  location.reload();
}

function storedLanguage(): string | null {
  try {
    return localStorage.getItem(languageKey);
  } catch {
    // The lab's preview has no storage, and a browser may forbid it.
    return null;
  }
}

const whole = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 });
const fine = new Intl.NumberFormat(locale, { maximumFractionDigits: 2 });
const moment = new Intl.DateTimeFormat(locale, {
  dateStyle: 'short',
  timeStyle: 'medium',
  hourCycle: 'h23',
});
const day = new Intl.DateTimeFormat(locale, {
  month: 'numeric',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  hourCycle: 'h23',
});
const time = new Intl.DateTimeFormat(locale, { timeStyle: 'medium', hourCycle: 'h23' });

/** Returns a text that exists only for some names. */
export function textNamed(name: string): string | undefined {
  return (text as Readonly<Record<string, string>>)[name];
}

/** True if the user's role allows it. The server also checks this. */
export function can(role: 'dev' | 'administrator'): boolean {
  const own = session.value?.role;
  return own === 'administrator' || own === role;
}

export function shownBytes(bytes: number | undefined): string {
  if (bytes === undefined) return text.unknown;
  const units = ['B', 'KB', 'MB', 'GB', 'TB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${whole.format(bytes / 1024 ** power)} ${units[power]}`;
}

/** Formats the age of the oldest unread record. */
export function shownTimeLag(lag: TimeLag | undefined): string {
  if (lag === undefined) return text.unknown;
  const { seconds, isAtLeast } = lag;
  const shown = shownDuration(seconds * 1_000);
  return isAtLeast ? fill(text.atLeast, { time: shown }) : shown;
}

const durations = [
  [text.days, 86_400],
  [text.hours, 3_600],
  [text.minutesShort, 60],
] as const;

/** Formats a duration in the largest unit that fits twice. */
export function shownDuration(ms: number): string {
  const seconds = ms / 1_000;
  const [unit, length] = durations.find((each) => 2 * each[1] <= seconds) ?? [text.seconds, 1];
  return fill(unit, { count: whole.format(seconds / length) });
}

/** Formats a number. An unknown value is shown as such, never as 0. */
export function shownNumber(value: number | undefined): string {
  return value === undefined ? text.unknown : whole.format(value);
}

/** Formats a number with two digits after the point if it is small. */
export function shownSmall(value: number | undefined): string {
  if (value === undefined) return text.unknown;
  return Math.abs(value) < 100 ? fine.format(value) : whole.format(value);
}

/** Formats a rate. A small one keeps its fraction. */
export function shownRate(perSecond: number | undefined): string {
  return perSecond !== undefined && perSecond < 10
    ? fine.format(Math.round(perSecond * 10) / 10)
    : shownNumber(perSecond);
}

export function shownTime(atMs: number): string {
  return time.format(atMs);
}

/** Formats a moment with milliseconds. */
export function shownInstant(atMs: number): string {
  return `${moment.format(atMs)}.${String(atMs % 1_000).padStart(3, '0')}`;
}

/** Formats the day and the time without seconds, for the axis of a long chart. */
export function shownDay(atMs: number): string {
  return day.format(atMs);
}

export function shownMoment(atMs: number): string {
  return moment.format(atMs);
}
