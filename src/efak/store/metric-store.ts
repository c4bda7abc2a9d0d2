import type { Kysely } from 'kysely';
import type { Tables } from './schema.ts';

/** A value at one moment. `kind` is for example `records-per-second` or `group-lag`. */
export interface Measurement {
  readonly cluster: string;
  readonly kind: string;
  readonly name: string;
  readonly value: number;
}

export interface Point {
  readonly atMs: number;
  readonly value: number;
}

/** A mean, with the time that it covers. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Mean extends Span {
  readonly value: number;
}

interface Step {
  readonly seconds: number;
  /** Undefined: as long as `efak.metrics.retain`. */
  readonly keptSeconds: number | undefined;
}

/** Older data is less detailed: means of 10 s for an hour, of 1 min for a day, then of 5 min. */
const steps: readonly Step[] = [
  { seconds: 10, keptSeconds: 3_600 },
  { seconds: 60, keptSeconds: 86_400 },
  { seconds: 300, keptSeconds: undefined },
];
const coarsestS = 300;
/**
 * The maximum number of series. Those beyond it are not stored, because a cluster may have too many
 * topics.
 */
const seriesMax = 20_000;
const rowsPerStatement = 100;

interface Sum {
  sum: number;
  count: number;
}

/** Stores measurements as means over 10 s, 1 min and 5 min. */
export class MetricStore {
  readonly #db: Kysely<Tables>;
  readonly #retainSeconds: number;
  readonly #ids = new Map<string, number>();
  /** The means of the current interval, by step, then by series. */
  readonly #open = new Map<number, { atS: number; readonly means: Map<number, Sum> }>();

  constructor(db: Kysely<Tables>, retainDays: number) {
    this.#db = db;
    this.#retainSeconds = retainDays * 86_400;
  }

  async load(): Promise<void> {
    for (const row of await this.#db.selectFrom('ke_series').selectAll().execute()) {
      this.#ids.set(keyOf(row), row.id);
    }
  }

  /** Returns true if something was written and the database needs a flush. */
  async record(atMs: number, measurements: readonly Measurement[]): Promise<boolean> {
    await this.#addSeries(measurements);
    const ids: (readonly [number, number])[] = [];
    for (const measurement of measurements) {
      const id = this.#ids.get(keyOf(measurement));
      if (id !== undefined) ids.push([id, measurement.value]);
    }
    const rows: Tables['ke_points'][] = [];
    for (const { seconds } of steps) {
      const atS = Math.floor(atMs / 1_000 / seconds) * seconds;
      const window = this.#open.get(seconds);
      if (window !== undefined && window.atS !== atS) {
        rows.push(...rowsOf(window, seconds));
        this.#open.delete(seconds);
      }
      const { means } = this.#open.get(seconds) ?? { means: new Map<number, Sum>() };
      this.#open.set(seconds, { atS, means });
      for (const [id, value] of ids) {
        const mean = means.get(id) ?? { sum: 0, count: 0 };
        means.set(id, { sum: mean.sum + value, count: mean.count + 1 });
      }
    }
    if (rows.length === 0) return false;
    await this.#write(atMs, rows);
    if (rows.some(({ step_s }) => step_s === coarsestS)) await this.#removeEmptySeries();
    return true;
  }

  /**
   * Returns points for a time span, oldest first, with the finest step that covers the whole span.
   */
  async history(series: Omit<Measurement, 'value'>, span: Span): Promise<readonly Point[]> {
    const id = this.#ids.get(keyOf(series));
    if (id === undefined) return [];
    const lengthS = (span.toMs - span.fromMs) / 1_000;
    const step = steps.find(({ keptSeconds }) => lengthS <= (keptSeconds ?? Infinity));
    const rows = await this.#db
      .selectFrom('ke_points')
      .select(['at_s', 'value'])
      .where('series_id', '=', id)
      .where('step_s', '=', step?.seconds ?? 300)
      .where('at_s', '>=', Math.floor(span.fromMs / 1_000))
      .where('at_s', '<=', Math.ceil(span.toMs / 1_000))
      .orderBy('at_s')
      .execute();
    return rows.map(({ at_s, value }) => ({ atMs: at_s * 1_000, value }));
  }

  /**
   * Returns all means of a series in a time span that ends now, oldest first. Each part of the span
   * has the finest step that is stored for it.
   */
  async means(
    series: Omit<Measurement, 'value'>,
    { fromMs, toMs }: Span,
  ): Promise<readonly Mean[]> {
    const id = this.#ids.get(keyOf(series));
    if (id === undefined) return [];
    const rows = await this.#db
      .selectFrom('ke_points')
      .select(['step_s', 'at_s', 'value'])
      .where('series_id', '=', id)
      .where('at_s', '>=', Math.floor(fromMs / 1_000))
      .where('at_s', '<=', Math.ceil(toMs / 1_000))
      .orderBy('at_s')
      .execute();
    const nowS = toMs / 1_000;
    return steps.toReversed().flatMap(({ seconds }, index, coarseFirst) => {
      const fromS = finestFromS(coarseFirst[index], nowS);
      const untilS = finestFromS(coarseFirst[index + 1], nowS);
      return rows
        .filter(({ step_s, at_s }) => step_s === seconds && fromS <= at_s && at_s < untilS)
        .map(({ at_s, value }) => {
          return { fromMs: at_s * 1_000, toMs: (at_s + seconds) * 1_000, value };
        });
    });
  }

  /** In one transaction, because each commit waits for the disk. */
  async #addSeries(measurements: readonly Measurement[]): Promise<void> {
    const unknown = measurements.filter((each) => !this.#ids.has(keyOf(each)));
    const distinct = new Map(unknown.map((each) => [keyOf(each), each]));
    const added = [...distinct.values()].slice(0, Math.max(0, seriesMax - this.#ids.size));
    if (added.length === 0) return;
    const ids = new Map<string, number>();
    await this.#db.transaction().execute(async (db) => {
      for (const { cluster, kind, name } of added) {
        const stored = db
          .selectFrom('ke_series')
          .select('id')
          .where('cluster', '=', cluster)
          .where('kind', '=', kind)
          .where('name', '=', name);
        // Another EFAK on the same database may have added it since `load`.
        if ((await stored.executeTakeFirst()) === undefined)
          await db.insertInto('ke_series').values({ cluster, kind, name }).execute();
        const row = await stored.executeTakeFirstOrThrow();
        ids.set(keyOf({ cluster, kind, name }), row.id);
      }
    });
    for (const [key, id] of ids) this.#ids.set(key, id);
  }

  /** Removes the series whose points have all expired, so that they do not count for `seriesMax`. */
  async #removeEmptySeries(): Promise<void> {
    const withoutPoints = await this.#db
      .selectFrom('ke_series')
      .selectAll()
      .where(({ not, exists, selectFrom }) =>
        not(
          exists(
            selectFrom('ke_points')
              .select('ke_points.series_id')
              .whereRef('ke_points.series_id', '=', 'ke_series.id'),
          ),
        ),
      )
      .execute();
    const empty = withoutPoints.filter(({ id }) => !this.#open.get(coarsestS)?.means.has(id));
    if (empty.length === 0) return;
    await this.#db.transaction().execute(async (db) => {
      for (let at = 0; at < empty.length; at += rowsPerStatement) {
        const ids = empty.slice(at, at + rowsPerStatement).map(({ id }) => id);
        await db.deleteFrom('ke_series').where('id', 'in', ids).execute();
      }
    });
    for (const series of empty) this.#ids.delete(keyOf(series));
  }

  async #write(atMs: number, rows: readonly Tables['ke_points'][]): Promise<void> {
    const nowS = Math.floor(atMs / 1_000);
    await this.#db.transaction().execute(async (db) => {
      for (let at = 0; at < rows.length; at += rowsPerStatement) {
        // If the wall clock was set back, an interval occurs twice. The newer value replaces the
        // older one.
        await db
          .replaceInto('ke_points')
          .values(rows.slice(at, at + rowsPerStatement))
          .execute();
      }
      for (const { seconds, keptSeconds } of steps) {
        const keptS = Math.min(keptSeconds ?? this.#retainSeconds, this.#retainSeconds);
        await db
          .deleteFrom('ke_points')
          .where('step_s', '=', seconds)
          .where('at_s', '<', nowS - keptS)
          .execute();
      }
    });
  }
}

/** From this time on, a step is complete, and coarser ones are not needed. */
function finestFromS(step: Step | undefined, nowS: number): number {
  if (step === undefined) return Infinity;
  if (step.keptSeconds === undefined) return -Infinity;
  return Math.ceil((nowS - step.keptSeconds) / coarsestS) * coarsestS;
}

function rowsOf(
  window: { readonly atS: number; readonly means: ReadonlyMap<number, Sum> },
  seconds: number,
): readonly Tables['ke_points'][] {
  return [...window.means].map(([id, { sum, count }]) => ({
    series_id: id,
    step_s: seconds,
    at_s: window.atS,
    value: sum / count,
  }));
}

function keyOf({ cluster, kind, name }: Omit<Measurement, 'value'>): string {
  return `${cluster}\n${kind}\n${name}`;
}
