import type { PerfRun } from '../../course/perf-run.ts';
import { storageName } from '../site-url.ts';
import { readJsonItem, storeItem } from '../work/stored-item.ts';
import { runsChanged } from './page-signals.ts';

const runsMax = 40;

/** A run, and when it ended. */
export type KeptRun = PerfRun & { readonly endedAtMs: number };

/** Returns the stored runs of a lesson, oldest first. */
export function readRuns(lessonId: string): KeptRun[] {
  return readJsonItem<KeptRun[]>(storageName(`runs:${lessonId}`), Array.isArray) ?? [];
}

export function addRun(lessonId: string, run: PerfRun): void {
  const kept = { ...run, endedAtMs: Date.now() };
  write(lessonId, [...readRuns(lessonId), kept].slice(-runsMax));
}

export function clearRuns(lessonId: string, kind?: PerfRun['kind']): void {
  write(
    lessonId,
    readRuns(lessonId).filter((run) => kind !== undefined && run.kind !== kind),
  );
}

function write(lessonId: string, runs: readonly KeptRun[]): void {
  storeItem(storageName(`runs:${lessonId}`), JSON.stringify(runs));
  runsChanged.send();
}
