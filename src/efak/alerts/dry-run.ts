import type { Mean, MetricStore, Span } from '../store/metric-store.ts';
import { type AlertRule, type AlertState, isWrong, targetOf } from './alert-rule.ts';
import { RuleProgress } from './rule-progress.ts';

/** The times at which a rule would have fired, and the gaps in the history. */
export interface DryRun extends Span {
  /** The newest ones, oldest first. */
  readonly firings: readonly Firing[];
  /** The number of all firings, also of those that are not listed. */
  readonly firingCount: number;
  /** The times without stored values. Shorter gaps are not listed. */
  readonly gaps: readonly Gap[];
}

export interface Firing extends Span {
  /** Set for a rule with a pattern. */
  readonly target?: string;
  /** The mean that made the rule fire. */
  readonly value: number;
  readonly worstValue: number;
  /** `normal`: the value was fine again. `no-history`: what came next is not stored. */
  readonly end: 'normal' | 'no-history' | 'still-firing';
}

export interface Gap extends Span {
  /** `not-watched`: EFAK did not run, or had not reached the cluster yet. */
  readonly reason: 'not-watched' | 'value-unknown';
}

const firingsMax = 100;
const gapsMax = 100;
const longestMs = 90 * 86_400_000;
/** A collection round in a large cluster takes some seconds, so some short intervals are empty. */
const gapMinMs = 60_000;

/**
 * Evaluates a rule over the stored history, as if it had existed all the time. Sends and stores
 * nothing. `matches` are the names for which a pattern stands.
 */
export async function dryRun(
  metrics: Pick<MetricStore, 'means'>,
  rule: AlertRule,
  nowMs: number,
  matches?: readonly string[],
): Promise<DryRun> {
  const { cluster, kind, target } = rule;
  const all = { fromMs: nowMs - longestMs, toMs: nowMs };
  const name = targetOf(kind) === undefined ? '' : target;
  const series = await Promise.all(
    (matches ?? [name]).map(async (each) => ({
      name: each,
      means: await metrics.means({ cluster, kind, name: each }, all),
    })),
  );
  const means = series.flatMap((each) => each.means);
  // EFAK stores the number of active brokers whenever it watches the cluster.
  const watched = await metrics.means({ cluster, kind: 'active-brokers', name: '' }, all);
  const seen = inOrder([...means, ...watched]);
  const span = { fromMs: seen[0]?.fromMs ?? nowMs, toMs: nowMs };
  const notWatched = gapsIn(seen, span);
  const unknown = gapsIn(inOrder([...means, ...notWatched]), span);
  const firings = inOrder(
    series.flatMap((each) =>
      runsOf(each.means, notWatched)
        .flatMap((run) => firingsIn(rule, run))
        .map((firing) => (matches ? { ...firing, target: each.name } : firing)),
    ),
  );
  const gaps = inOrder<Gap>([
    ...notWatched.map((gap): Gap => ({ ...gap, reason: 'not-watched' })),
    ...unknown.map((gap): Gap => ({ ...gap, reason: 'value-unknown' })),
  ]);
  return {
    ...span,
    firings: firings.slice(-firingsMax),
    firingCount: firings.length,
    gaps: gaps.slice(-gapsMax),
  };
}

/** Means without a time in between in which the cluster was not watched. */
interface Run {
  readonly means: readonly Mean[];
  readonly isLast: boolean;
}

/** Splits the history where EFAK was not watching. There it starts anew, as after a restart. */
function runsOf(means: readonly Mean[], notWatched: readonly Span[]): readonly Run[] {
  const starts = [-Infinity, ...notWatched.map(({ fromMs }) => fromMs)];
  return starts.map((startMs, index) => {
    const endMs = starts[index + 1] ?? Infinity;
    const own = means.filter(({ fromMs }) => startMs <= fromMs && fromMs < endMs);
    return { means: own, isLast: endMs === Infinity };
  });
}

function firingsIn(rule: AlertRule, { means, isLast }: Run): readonly Firing[] {
  const progress = new RuleProgress();
  const firings: Firing[] = [];
  let current: Omit<Firing, 'toMs' | 'end'> | undefined;
  let endMs = 0;
  for (const mean of means) {
    const { value, toMs } = mean;
    const change = changeDuring(mean, rule, progress);
    if (change?.state === 'PROBLEM') current = { fromMs: change.atMs, value, worstValue: value };
    else if (current !== undefined && change !== undefined) {
      firings.push({ ...current, toMs: change.atMs, end: 'normal' });
      current = undefined;
    } else if (
      current !== undefined &&
      isWrong({ ...rule, threshold: current.worstValue }, value)
    ) {
      current = { ...current, worstValue: value };
    }
    endMs = toMs;
  }
  const end = isLast ? 'still-firing' : 'no-history';
  return current === undefined ? firings : [...firings, { ...current, toMs: endMs, end }];
}

/** Evaluates a mean from its start, and again at the moment when the rule is due. */
function changeDuring(
  { fromMs, toMs, value }: Mean,
  rule: AlertRule,
  progress: RuleProgress,
): { readonly state: AlertState; readonly atMs: number } | undefined {
  const atStart = progress.take(rule, value, fromMs);
  if (atStart !== undefined) return { state: atStart.state, atMs: fromMs };
  const dueMs = progress.dueMs(rule) ?? Infinity;
  const whenDue = dueMs < toMs ? progress.take(rule, value, dueMs) : undefined;
  return whenDue && { state: whenDue.state, atMs: dueMs };
}

/** Returns the parts of `span` that no other span covers. Both lists are sorted. */
function gapsIn(spans: readonly Span[], { fromMs, toMs }: Span): readonly Span[] {
  const gaps: Span[] = [];
  let coveredMs = fromMs;
  for (const span of [...spans, { fromMs: toMs, toMs }]) {
    if (gapMinMs <= span.fromMs - coveredMs) gaps.push({ fromMs: coveredMs, toMs: span.fromMs });
    coveredMs = Math.max(coveredMs, span.toMs);
  }
  return gaps;
}

function inOrder<T extends Span>(spans: readonly T[]): readonly T[] {
  return spans.toSorted((a, b) => a.fromMs - b.fromMs);
}
