// LocalDate, LocalTime, LocalDateTime and ZonedDateTime, to the millisecond.
import { months } from '../../../base/java/simple-date-format.ts';
import { nameClasses } from './classes.ts';
import { castFailure, notNull } from './exceptions.ts';
import * as longs from './longs.ts';
import { hashCode } from './objects.ts';
import { compareTo } from './strings.ts';
import { dateAt, isoText } from './time.ts';
import { systemZone, timeFailure, type ZoneId, ZoneOffset } from './zones.ts';

export const dayMs = 86_400_000;

const timeOfDayMs = (ms: number): number => ((ms % dayMs) + dayMs) % dayMs;

/** Throws DateTimeException. */
export function inRange(field: string, value: number, least: number, most: number): number {
  if (least <= value && value <= most) return value;
  const range = `${least} - ${field === 'DayOfMonth' ? '28/' : ''}${most}`;
  throw timeFailure(`Invalid value for ${field} (valid values ${range}): ${value}`);
}

export const daysIn = (year: number, month: number): number =>
  dateAt(new Date(0).setUTCFullYear(year, month, 0)).getUTCDate();

/** Throws DateTimeException. */
export function dateMs(year: number, month: number, day: number): number {
  const name = months[inRange('MonthOfYear', month, 1, 12) - 1];
  if (inRange('DayOfMonth', day, 1, 31) <= daysIn(year, month))
    return new Date(0).setUTCFullYear(year, month - 1, day);
  throw timeFailure(
    day === 29
      ? `Invalid date 'February 29' as '${year}' is not a leap year`
      : `Invalid date '${name?.toUpperCase()} ${day}'`,
  );
}

/** Throws DateTimeException. */
export function timeMs(hour = 0, minute = 0, second = 0): number {
  const minutes = 60 * inRange('HourOfDay', hour, 0, 23) + inRange('MinuteOfHour', minute, 0, 59);
  return 1000 * (60 * minutes + inRange('SecondOfMinute', second, 0, 59));
}

export abstract class DateTime {
  abstract readonly kind: LocalKind | 'ZonedDateTime';
  /** Its fields in UTC are the local ones. */
  readonly local: Date;

  constructor(localMs: number) {
    this.local = dateAt(localMs);
  }

  get localMs(): number {
    return this.local.getTime();
  }

  /** The year, the month and the day. */
  get dateFields(): readonly [number, number, number] {
    return [this.local.getUTCFullYear(), this.local.getUTCMonth() + 1, this.local.getUTCDate()];
  }

  /** Returns the local time some months later. A day that this month lacks becomes its last. */
  localMsAfter(monthCount: number): number {
    const [year, month, day] = this.dateFields;
    const last = daysIn(year, month + monthCount);
    return new Date(this.local).setUTCFullYear(year, month + monthCount - 1, Math.min(day, last));
  }

  /** Java returns the difference of the first field of the date that differs. */
  compareTo(other: DateTime): number {
    if (other?.constructor !== this.constructor)
      throw castFailure(notNull(other), `java.time.${this.kind}`);
    const others = other.dateFields;
    const ofDate = this.dateFields.map((field, at) => field - (others[at] ?? 0)).find(Boolean);
    return ofDate ?? Math.sign(this.localMs - other.localMs);
  }

  equals(other: unknown): boolean {
    return other instanceof DateTime && other.kind === this.kind && this.compareTo(other) === 0;
  }

  hashCode(): number {
    const [year, month, day] = this.dateFields;
    const ofDate = (year & 0xffff_f800) ^ ((year << 11) + (month << 6) + day);
    const ofTime = longs.hashCode(timeOfDayMs(this.localMs) * 1e6);
    return (this.kind === 'LocalTime' ? 0 : ofDate) ^ ofTime;
  }

  toString(): string {
    return isoText(this.local).replace(/((:00)?\.000)?Z/, '');
  }
}

export type LocalKind = 'LocalDate' | 'LocalTime' | 'LocalDateTime';

export class LocalDate extends DateTime {
  readonly kind = 'LocalDate';

  constructor(localMs: number) {
    super(localMs - timeOfDayMs(localMs));
  }

  override toString(): string {
    return super.toString().replace(/T.*/, '');
  }
}

export class LocalTime extends DateTime {
  readonly kind = 'LocalTime';

  constructor(localMs: number) {
    super(timeOfDayMs(localMs));
  }

  override toString(): string {
    return super.toString().replace(/.*T/, '');
  }
}

export class LocalDateTime extends DateTime {
  readonly kind = 'LocalDateTime';

  static of(year: number, month: number, day: number, ...time: readonly number[]): LocalDateTime {
    return new LocalDateTime(dateMs(year, month, day) + timeMs(...time));
  }

  atZone(zone: ZoneId): ZonedDateTime {
    return new ZonedDateTime(new Date(zone.epochMsOf(this.localMs)), zone);
  }
}

export class ZonedDateTime extends DateTime {
  readonly kind = 'ZonedDateTime';
  readonly instant: Date;
  readonly zone: ZoneId;
  readonly offset: ZoneOffset;

  constructor(instant: Date, zone: ZoneId = systemZone) {
    const offset = new ZoneOffset(zone.offsetMinutesAt(instant.getTime()));
    super(instant.getTime() + 60_000 * offset.minutes);
    [this.instant, this.zone, this.offset] = [instant, zone, offset];
  }

  override compareTo(other: ZonedDateTime): number {
    const byLocal = super.compareTo(other);
    const [ms, otherMs] = [this.instant.getTime(), other.instant.getTime()];
    const bySeconds = Math.sign(Math.floor(ms / 1000) - Math.floor(otherMs / 1000));
    return bySeconds || (ms - otherMs) * 1e6 || byLocal || compareTo(this.zone.id, other.zone.id);
  }

  override hashCode(): number {
    const ofZone = hashCode(this.zone);
    return super.hashCode() ^ this.offset.hashCode() ^ ((ofZone << 3) | (ofZone >>> 29));
  }

  override toString(): string {
    const region = this.zone instanceof ZoneOffset ? '' : `[${this.zone}]`;
    return `${super.toString()}${this.offset}${region}`;
  }
}

nameClasses('java.time', { LocalDate, LocalTime, LocalDateTime, ZonedDateTime });
