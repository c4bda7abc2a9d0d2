import { allPerfSettings, perfSettings } from '../perf-settings.ts';
import type { ChartedRun } from './charted-run.ts';

/** A setting of the command line. Undefined means that it was not given. */
export interface SettingChange {
  readonly name: string;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

export interface Comparison {
  readonly changes: readonly SettingChange[];
  /** Of the throughput: 0.1 means 10 % more. */
  readonly difference: number;
  /** True if repeats of one of the two runs differ by at least as much. */
  readonly isWithinSpread: boolean;
  /** True if neither setting has been repeated, so that the noise is unknown. */
  readonly isUnconfirmed: boolean;
}

/** Returns the last run of the same tool before this one. A pasted run follows only another pasted run. */
export function runBefore(run: ChartedRun, runs: readonly ChartedRun[]): ChartedRun | undefined {
  return runs.slice(0, runs.indexOf(run)).findLast((other) => isSameSource(run, other));
}

/** `runs` are all runs, among which repeats are looked for. */
export function compareRuns(
  before: ChartedRun,
  run: ChartedRun,
  runs: readonly ChartedRun[],
): Comparison {
  const difference = run.recordsPerSecond / before.recordsPerSecond - 1;
  // Without this run, or a repeat would always lie within the spread that it has caused.
  const others = isRepeat(before, run) ? runs.filter((other) => other !== run) : runs;
  const spread = Math.max(spreadOf(before, others), spreadOf(run, others));
  const gap = rangeOf([before.recordsPerSecond, run.recordsPerSecond]);
  const changes = changesBetween(before, run);
  const isUnconfirmed = spread < 0 && 0 < changes.length;
  return { changes, difference, isWithinSpread: gap <= spread, isUnconfirmed };
}

/** The settings that affect speed come first. */
function changesBetween(before: ChartedRun, run: ChartedRun): readonly SettingChange[] {
  const [from, to] = [allPerfSettings(before.command), allPerfSettings(run.command)];
  const all = { ...perfSettings(run.command), ...perfSettings(before.command), ...to, ...from };
  return Object.keys(all)
    .filter((name) => from[name] !== to[name])
    .map((name) => ({ name, from: from[name], to: to[name] }));
}

/** Negative if the run has no repeats. */
function spreadOf(run: ChartedRun, runs: readonly ChartedRun[]): number {
  const rates = runs
    .filter((other) => isComplete(other) && isRepeat(run, other))
    .map(({ recordsPerSecond }) => recordsPerSecond);
  return rates.length < 2 ? -1 : rangeOf(rates);
}

function rangeOf(rates: readonly number[]): number {
  return Math.max(...rates) / Math.min(...rates) - 1;
}

/** The same command is no repeat after a change to the cluster, which shows as a rate far apart. */
function isRepeat(a: ChartedRun, b: ChartedRun): boolean {
  const isClose = rangeOf([a.recordsPerSecond, b.recordsPerSecond]) < 0.5;
  return isClose && a.command !== '' && isSameSource(a, b) && changesBetween(a, b).length === 0;
}

function isSameSource(a: ChartedRun, b: ChartedRun): boolean {
  return a.kind === b.kind && (a.state === 'pasted') === (b.state === 'pasted');
}

export function isComplete({ state }: ChartedRun): boolean {
  return state !== 'running' && state !== 'stopped';
}
