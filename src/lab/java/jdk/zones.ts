// java.time.ZoneId and ZoneOffset, on the rules that Intl has.
import { nameClasses } from './classes.ts';
import { InexactError, notNull } from './exceptions.ts';
import { hashCode } from './objects.ts';
import { exception } from './throwables.ts';

const dayMs = 86_400_000;

const twoDigits = (value: number): string => String(Math.abs(value)).padStart(2, '0');

export const timeFailure = (message: string): Error =>
  exception('java.time.DateTimeException', message);

export abstract class ZoneId {
  readonly id: string;

  constructor(id: string) {
    this.id = id;
  }

  /** Throws DateTimeException. */
  static of(id: string): ZoneId {
    if (notNull(id).length <= 1 || /^[+-]/.test(id)) return ZoneOffset.of(id);
    const [, prefix, rest] = /^(UTC|GMT|UT)([+-].*)?$/.exec(id) ?? [];
    if (prefix !== undefined) {
      const { minutes, id: offset } = ZoneOffset.of(rest ?? 'Z');
      return new ZoneRegion(minutes === 0 ? prefix : prefix + offset, () => minutes);
    }
    if (!/^[A-Za-z][\w~/.+-]*$/.test(id))
      throw timeFailure(`Invalid ID for region-based ZoneId, invalid format: ${id}`);
    // Only a TimeZone takes abbreviations such as CST.
    const region = /^(?!CET|EET|MET|WET|PRC|ROK|UCT)...$/.test(id) ? undefined : regionOf(id);
    if (region) return region;
    throw exception('java.time.zone.ZoneRulesException', `Unknown time-zone ID: ${id}`);
  }

  /** `TimeZone.getTimeZone`, which takes every id that it does not know for GMT, also `UTC+8`. */
  static ofTimeZone(id: string): ZoneId {
    const [, sign, hours, minutes = 0] = /^GMT([+-])(\d\d?):?(\d\d)?$/.exec(notNull(id)) ?? [];
    const offset = Number(`${sign}1`) * (60 * Number(hours) + Number(minutes));
    if (sign) return new ZoneRegion(id, () => offset);
    return (/^[A-Z]/.test(id) && regionOf(id)) || ZoneId.of('GMT');
  }

  abstract offsetMinutesAt(epochMs: number): number;

  /**
   * Returns the instant at which this zone's clocks show a time. One that they skip counts as not yet changed. Of one that
   * they show twice, java.time takes the first, and a Calendar the second.
   */
  epochMsOf(localMs: number, prefersSecond = false): number {
    const [before = 0, after = 0] = [-dayMs, dayMs].map(
      (shift) => localMs - 60_000 * this.offsetMinutesAt(localMs + shift),
    );
    const shows = (epochMs: number) => epochMs + 60_000 * this.offsetMinutesAt(epochMs) === localMs;
    return (prefersSecond ? [after] : [before, after]).find(shows) ?? before;
  }

  equals(other: unknown): boolean {
    return other instanceof ZoneId && other.id === this.id;
  }

  toString(): string {
    return this.id;
  }
}

export class ZoneOffset extends ZoneId {
  readonly minutes: number;

  /** Throws DateTimeException. */
  constructor(minutes: number) {
    const hours = Math.trunc(minutes / 60);
    if (Math.abs(hours) > 18)
      throw timeFailure(
        `Zone offset hours not in valid range: value ${hours} is not in the range -18 to 18`,
      );
    if (Math.abs(minutes) > 18 * 60)
      throw timeFailure('Zone offset not in valid range: -18:00 to +18:00');
    const size = `${twoDigits(hours)}:${twoDigits(minutes % 60)}`;
    super(minutes === 0 ? 'Z' : (minutes < 0 ? '-' : '+') + size);
    this.minutes = minutes + 0;
  }

  static override of(id: string): ZoneOffset {
    if (notNull(id) === 'Z') return new ZoneOffset(0);
    if (/^[+-](\d\d:\d\d:\d\d|\d{6})$/.test(id))
      throw new InexactError(`The lab has no offsets with seconds, such as ${id}.`);
    const [, sign, hours, minutes = 0] = /^([+-])(\d$|\d\d)(?::?([0-5]\d))?$/.exec(id) ?? [];
    if (!sign) throw timeFailure(`Invalid ID for ZoneOffset, invalid format: ${id}`);
    return new ZoneOffset(Number(`${sign}1`) * (60 * Number(hours) + Number(minutes)));
  }

  offsetMinutesAt(): number {
    return this.minutes;
  }

  hashCode(): number {
    return 60 * this.minutes;
  }
}

class ZoneRegion extends ZoneId {
  readonly offsetMinutesAt: (epochMs: number) => number;

  constructor(id: string, offsetMinutesAt: (epochMs: number) => number) {
    super(id);
    this.offsetMinutesAt = offsetMinutesAt;
  }

  hashCode(): number {
    return hashCode(this.id);
  }
}

/** The zone of the lab's machines. */
export const systemZone: ZoneId = ZoneId.of('UTC');

const regions = new Map<string, ZoneId>([['UTC', systemZone]]);

function regionOf(id: string): ZoneId | undefined {
  const clock = regions.has(id) ? undefined : clockOf(id);
  if (clock === undefined) return regions.get(id);
  const read = (epochMs: number): number =>
    ZoneOffset.of(/GMT([-+:\d]*)/.exec(clock.format(epochMs))?.[1] || 'Z').minutes;
  // Intl is slow, so it is asked about each midnight once, and again only on a day when the clocks change.
  const byDay = new Map<number, number>();
  const atMidnight = (day: number): number => {
    const minutes = byDay.get(day) ?? read(day * dayMs);
    byDay.set(day, minutes);
    return minutes;
  };
  const offsetMinutesAt = (epochMs: number): number => {
    const day = Math.floor(epochMs / dayMs);
    return atMidnight(day) === atMidnight(day + 1) ? atMidnight(day) : read(epochMs);
  };
  return regions.set(id, new ZoneRegion(id, offsetMinutesAt)).get(id);
}

function clockOf(timeZone: string): Intl.DateTimeFormat | undefined {
  try {
    const clock = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
    // Intl ignores the case of an id, and Java does not.
    const known = clock.resolvedOptions().timeZone;
    const isMiswritten = known !== timeZone && known.toLowerCase() === timeZone.toLowerCase();
    return isMiswritten ? undefined : clock;
  } catch {
    return undefined;
  }
}

nameClasses('java.time', { ZoneOffset, ZoneRegion });
