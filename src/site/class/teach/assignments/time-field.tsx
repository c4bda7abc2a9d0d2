import type { VNode } from 'preact';
import { type Fields, sortableTime } from '../../shared-views.tsx';
import { texts } from '../texts.ts';

interface TimeProps {
  readonly label: string;
  readonly name: string;
  readonly atMs: number | null | undefined;
  /** The time of day that the empty field offers. By default, the end of the day. */
  readonly usualTime?: string;
}

const endOfDay = '23:59';

/** A date, in the browser's time zone. It has two fields, because `datetime-local` refuses a day without a time. */
export function TimeField({ label, name, atMs, usualTime = endOfDay }: TimeProps): VNode {
  const [day = '', time = usualTime] = atMs ? sortableTime(atMs).split(' ') : [];
  return (
    <div class="teach-deadline">
      <label>
        {label}
        <input name={name} type="date" max="2099-12-29" defaultValue={day} />
      </label>
      <label>
        {texts.timeOfDay}
        <input name={`${name}-time`} type="time" defaultValue={time} />
      </label>
    </div>
  );
}

/** Reads a `TimeField`. The whole minute counts as in time. */
export function timeIn(field: Fields, name: string): number | null {
  if (field(name) === '') return null;
  return new Date(`${field(name)}T${field(`${name}-time`) || endOfDay}`).getTime() + 59_999;
}

/** Reads a `TimeField` for the start of something. */
export function startIn(field: Fields, name: string): number | null {
  if (field(name) === '') return null;
  return new Date(`${field(name)}T${field(`${name}-time`) || '00:00'}`).getTime();
}
