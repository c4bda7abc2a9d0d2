import type { VNode } from 'preact';
import { sortableTime } from '../../shared-views.tsx';

interface TimeProps {
  readonly label: string;
  readonly name: string;
  readonly atMs: number | null | undefined;
}

/** A deadline, in the browser's time zone. */
export function TimeField({ label, name, atMs }: TimeProps): VNode {
  return (
    <label>
      {label}
      <input
        name={name}
        type="datetime-local"
        max="2099-12-30T00:00"
        defaultValue={atMs ? sortableTime(atMs).replace(' ', 'T') : ''}
      />
    </label>
  );
}

/** Reads a `TimeField`. The whole minute counts as in time. */
export function timeIn(value: string): number | null {
  return value === '' ? null : new Date(value).getTime() + 59_999;
}
