import type { Example } from './example.ts';
import { isError, outputExcerpt } from './excerpt.ts';

/** Returns the output that a step shows, and its folded errors. Of a prediction's answer, it returns only errors. */
export function searchableText(examples: readonly Example[], step: string): string {
  const lines = examples
    .filter((example) => example.kind === 'output')
    .filter((example) => example.step === step)
    .flatMap(({ outputs, answers }) =>
      outputs.flatMap((output) => {
        const stretches = answers === undefined ? outputExcerpt(output) : [];
        const shown = stretches.flatMap(({ isShown, lines }) => (isShown ? lines : []));
        return output.lines.filter((line, at) => shown.includes(at) || isError(line));
      }),
    )
    // Each test of a new topic prints this, which would bury the step that explains it.
    .filter((line) => !/perf-producer-client.*UNKNOWN_TOPIC/.test(line));
  return [...new Set(lines)].join(' ').replace(/\s+/g, ' ');
}
