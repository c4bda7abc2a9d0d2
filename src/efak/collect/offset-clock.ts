interface EndPoint {
  /** When this end was seen first and last. The next record arrived after `untilMs`. */
  readonly atMs: number;
  untilMs: number;
  readonly end: number;
}

/** The age of the oldest unread record. */
export interface TimeLag {
  readonly seconds: number;
  /** True if the record is older than the monitor's data. The real age is then higher. */
  readonly isAtLeast: boolean;
}

const pointsMax = 60;

/**
 * Remembers when each partition reached which end offset. With this, the lag in seconds is known
 * without reading records.
 */
export class OffsetClock {
  readonly #points = new Map<string, EndPoint[]>();

  /** Records the current end offsets. Partitions that are missing in `existing` are forgotten. */
  take(
    atMs: number,
    ends: ReadonlyMap<string, number>,
    existing: Pick<ReadonlySet<string>, 'has'> = ends,
  ): void {
    for (const [name, end] of ends) {
      const points = this.#points.get(name) ?? [];
      const last = points.at(-1);
      if (last === undefined || end < last.end) {
        // A log that became shorter has other records at the same offsets.
        this.#points.set(name, [{ atMs, untilMs: atMs, end }]);
      } else if (last.end === end) last.untilMs = atMs;
      else points.push({ atMs, untilMs: atMs, end });
      if (pointsMax < points.length) points.splice(leastNeeded(points, atMs), 1);
    }
    if (this.#points.size === ends.size) return;
    for (const name of this.#points.keys()) if (!existing.has(name)) this.#points.delete(name);
  }

  /**
   * Returns the time since the newest record of these partitions arrived. Undefined if one of them
   * is unknown.
   */
  idle(names: readonly string[], nowMs: number): TimeLag | undefined {
    const changes = names.map((name) => {
      const points = this.#points.get(name);
      const atMs = points?.at(-1)?.atMs;
      return atMs === undefined ? undefined : { atMs, isFirst: points?.length === 1 };
    });
    const known = changes.filter((change) => change !== undefined);
    if (known.length < changes.length) return undefined;
    const last = known.toSorted((a, b) => b.atMs - a.atMs)[0];
    return last && { seconds: (nowMs - last.atMs) / 1_000, isAtLeast: last.isFirst };
  }

  /** Returns the age of the record at offset `committed`. Undefined for an unknown partition. */
  behind(name: string, committed: number, nowMs: number): TimeLag | undefined {
    const points = this.#points.get(name);
    const last = points?.at(-1);
    if (points === undefined || last === undefined) return undefined;
    if (last.end <= committed) return { seconds: 0, isAtLeast: false };
    const after = points.findIndex(({ end }) => committed < end);
    const next = points[after] ?? last;
    const before = points[after - 1];
    if (before === undefined) return { seconds: (nowMs - next.atMs) / 1_000, isAtLeast: true };
    const share = (committed - before.end) / (next.end - before.end);
    const passedAtMs = before.untilMs + share * (next.atMs - before.untilMs);
    return { seconds: (nowMs - passedAtMs) / 1_000, isAtLeast: false };
  }
}

/** Returns the index of the point whose loss leaves the shortest gap, relative to the gap's age. */
function leastNeeded(points: readonly EndPoint[], nowMs: number): number {
  let best = 1;
  let bestError = Infinity;
  for (let index = 1; index < points.length - 1; index += 1) {
    const endMs = points[index + 1]?.atMs ?? nowMs;
    const error = (endMs - (points[index - 1]?.untilMs ?? 0)) / (nowMs - endMs);
    if (bestError <= error) continue;
    best = index;
    bestError = error;
  }
  return best;
}
