// Which of a recording's perf tests an example shows.
import type { ChartedRun } from '../../../course/model/perf/charted-run.ts';
import { sumConcurrent } from '../../../course/model/perf/concurrent-runs.ts';
import { isSelected } from '../../../course/model/perf/run-selector.ts';
import { type PerfRun, parsePerfOutput } from '../../../course/model/perf-run.ts';
import type { Cue } from '../../content/recording/cues.ts';
import type { OutputExample } from './example.ts';

/** Returns the result of each of a command's values. Empty if they make no table, or if the text points at their lines. */
export function comparedRuns({ outputs }: OutputExample): readonly PerfRun[] {
  const results = outputs.map(({ lines, command }) => {
    const runs = parsePerfOutput(lines.join('\n'), command);
    return runs.length === 1 ? runs : runs.filter(({ kind }) => kind === 'producer');
  });
  const isTable = results.length > 1 && results.every(({ length }) => length === 1);
  return isTable && outputs.every(({ marks }) => marks.length === 0) ? results.flat() : [];
}

/** Whether a mark means a column of the table of runs. */
export function marksColumn({ attributes: { pane, text = '' } }: Cue): boolean {
  return pane === 'performance' && /^(MB\/s|p\d+ ms)$/.test(text);
}

/** The pane has all of a lesson's runs. A mark means those of the last command, or in a table at least two. */
export function runsAt(
  cue: Cue,
  all: readonly ChartedRun[],
  valueCount: number,
): readonly ChartedRun[] {
  const usualKind = all.some((run) => run.kind === 'producer') ? 'producer' : all.at(-1)?.kind;
  const { kind = usualKind, only = '' } = cue.attributes;
  const runs = sumConcurrent(all.filter((run) => run.kind === kind && isSelected(run, only)));
  if (cue.name === 'RunChart') return runs;
  return runs.slice(-Math.max(valueCount, marksColumn(cue) ? 2 : 1));
}
