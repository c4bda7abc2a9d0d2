// SimpleDateFormat and DateTimeFormatter. convert/time-patterns.ts lets only the letters pass that are exact here.
import { SimpleDateFormat } from '../../../base/java/simple-date-format.ts';
import { type DateTime, type LocalKind, ZonedDateTime } from './date-time.ts';
import { InexactError, notNull } from './exceptions.ts';
import { exception } from './throwables.ts';
import { isoLayouts, type Layout, layoutOf, parseLocal } from './time-parse.ts';
import { systemZone, type ZoneId } from './zones.ts';

const lettersOf = (pattern: string): string => pattern.replace(/'.*?'/g, ' ');

/** Before this day, Java's Date follows the Julian calendar. */
const gregorianStartMs = Date.UTC(1582, 9, 15);

function gregorian(date: Date): Date {
  if (date.getTime() >= gregorianStartMs) return date;
  throw new InexactError('The lab cannot read or print a Date before 1582-10-15.');
}

/** java.text.SimpleDateFormat. */
export class DateFormat {
  readonly #letters: string;
  readonly #format: SimpleDateFormat;
  zone: ZoneId = systemZone;

  constructor(pattern: string) {
    this.#letters = lettersOf(pattern);
    this.#format = new SimpleDateFormat(pattern);
  }

  parse(text: string): Date {
    const [unread] = /[YwWFuzG]/.exec(this.#letters) ?? [];
    if (unread) throw new InexactError(`The lab cannot read a time whose pattern has ${unread}.`);
    const date = this.#format.parse(notNull(text));
    if (!date) throw exception('java.text.ParseException', `Unparseable date: "${text}"`);
    gregorian(date);
    const hasZone = /[XZ]/.test(this.#letters);
    return hasZone ? date : new Date(this.zone.epochMsOf(date.getTime(), true));
  }

  format(date: Date): string {
    if (this.#letters.includes('z') && this.zone.id !== 'UTC')
      throw new InexactError(`The lab does not have the name of the time zone ${this.zone}.`);
    return this.#format.format(gregorian(date), this.zone.offsetMinutesAt(date.getTime()));
  }
}

/** Follows the milliseconds once for each digit that a fraction drops. */
const erase = '\ue000';

/** To a DateTimeFormatter, `u` is a year, and `S` a digit of the second's fraction. */
function inOldLetters(pattern: string): string {
  return pattern.replace(/'.*?'|u+|S+/g, (run) => {
    if (run.startsWith('u')) return 'y'.repeat(run.length);
    if (!run.startsWith('S')) return run;
    return `SSS${(run.length < 3 ? erase : '0').repeat(Math.abs(run.length - 3))}`;
  });
}

const lacks = {
  LocalDate: /[HhkKmsSaXZ]/,
  LocalTime: /[yuYMdDEXZ]/,
  LocalDateTime: /[XZ]/,
  Instant: /(?!S)[a-zA-Z]/,
};

const fieldNames: Readonly<Record<string, string>> = {
  ...{ y: 'YearOfEra', u: 'Year', Y: 'WeekBasedYear[WeekFields[SUNDAY,1]]', M: 'MonthOfYear' },
  ...{ d: 'DayOfMonth', D: 'DayOfYear', E: 'DayOfWeek', H: 'HourOfDay', h: 'ClockHourOfAmPm' },
  ...{ k: 'ClockHourOfDay', K: 'HourOfAmPm', m: 'MinuteOfHour', s: 'SecondOfMinute' },
  ...{ S: 'NanoOfSecond', a: 'AmPmOfDay', X: 'OffsetSeconds', Z: 'OffsetSeconds' },
};

/** `~` ends a fraction that loses its last zeros. */
const isoPatterns: Readonly<Record<LocalKind, string>> = {
  LocalDate: 'uuuu-MM-dd',
  LocalTime: 'HH:mm:ss.SSS~',
  LocalDateTime: "uuuu-MM-dd'T'HH:mm:ss.SSS~",
};

export class DateTimeFormatter {
  readonly #pattern: string;
  readonly #format: SimpleDateFormat;
  readonly #zone: ZoneId | undefined;
  #layout: Layout | undefined;

  constructor(pattern: string, zone?: ZoneId, layout?: Layout) {
    this.#pattern = pattern;
    this.#format = new SimpleDateFormat(inOldLetters(pattern));
    [this.#zone, this.#layout] = [zone, layout];
  }

  static iso(kind: LocalKind): DateTimeFormatter {
    return new DateTimeFormatter(isoPatterns[kind], undefined, isoLayouts[kind]);
  }

  withZone(zone: ZoneId | null): DateTimeFormatter {
    return new DateTimeFormatter(this.#pattern, zone ?? undefined, this.#layout);
  }

  /** Returns the milliseconds of a local time. */
  parse(kind: LocalKind, text: string): number {
    this.#layout ??= layoutOf(this.#pattern);
    return parseLocal(kind, text, this.#layout);
  }

  toString(): never {
    throw new InexactError('The lab cannot print a DateTimeFormatter.');
  }

  format(time: Date | DateTime): string {
    const year = (time instanceof Date ? time : time.local).getUTCFullYear();
    if (year < 1 || year > 9999) throw new InexactError(`The lab cannot format the year ${year}.`);
    const text = this.#write(time).replace(/\d\d\ue000\ue000|\d\ue000/g, '');
    return this.#layout?.isStrict ? text.replace(/\.?0{0,3}~$/, '') : text;
  }

  #write(time: Date | DateTime): string {
    const instant = time instanceof ZonedDateTime ? time.instant : time;
    const zone = this.#zone ?? (time instanceof ZonedDateTime ? time.zone : undefined);
    if (instant instanceof Date && zone)
      return this.#format.format(instant, zone.offsetMinutesAt(instant.getTime()));
    const kind = instant instanceof Date ? 'Instant' : (instant.kind as LocalKind);
    const [letter] = lacks[kind].exec(lettersOf(this.#pattern)) ?? [];
    if (!letter) return this.#format.format(instant instanceof Date ? instant : instant.local);
    if (zone && /[XZ]/.test(letter))
      throw new InexactError('The lab cannot write the offset of a local time. Use atZone.');
    const message = `Unsupported field: ${fieldNames[letter]}`;
    throw exception('java.time.temporal.UnsupportedTemporalTypeException', message);
  }
}
