// What a recording says to a reader's guess.
import { parsePerfOutput } from '../../../course/model/perf-run.ts';
import { formatMeasured, measureRuns, type Prediction } from '../../../course/model/prediction.ts';
import type { Example, OutputExample } from './example.ts';

/** Returns the answer if `example` is the last one that the prediction covers. Only perf tests give a figure. */
export function answerIn(
  example: Example,
  examples: readonly Example[],
  { id, measure }: Prediction,
): { readonly figure: string | undefined } | undefined {
  if (example !== examples.findLast(({ answers }) => answers === id)) return undefined;
  const runs = examples
    .slice(0, examples.indexOf(example) + 1)
    .flatMap((each) => (each.kind === 'output' ? each.outputs : []))
    .flatMap(({ lines, command }) => parsePerfOutput(lines.join('\n'), command));
  const measured = measureRuns(measure, runs);
  return { figure: measured === undefined ? undefined : formatMeasured(measured) };
}

/** A question about one run's latency leaves its throughput in view. */
export function uncoveredPart(
  { outputs }: OutputExample,
  { measure }: Prediction,
): string | undefined {
  if (!('run' in measure) || measure.run !== 'p99Ms' || outputs.length !== 1) return undefined;
  return /^\d+ records sent, .*? MB\/sec\),/.exec(outputs[0]?.lines.at(-1) ?? '')?.[0];
}
