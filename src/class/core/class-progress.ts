import type { LearnerView } from '../messages/server-messages.ts';

/** Where the class is at one step of a lesson. All numbers count learners. */
export interface StepProgress {
  readonly step: string;
  readonly here: number;
  readonly passed: number;
  readonly failed: number;
  /** What the failed checks found, the most frequent first. */
  readonly found: readonly string[];
}

const foundMax = 3;

/** Returns the lesson that most learners have open. */
export function commonLesson(learners: Iterable<LearnerView>): string | undefined {
  const counts = new Map<string, number>();
  for (const { lesson } of learners) {
    if (lesson !== null) counts.set(lesson, (counts.get(lesson) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}

/** Returns the progress of the whole class in a lesson, by step. */
export function progressIn(
  { id, steps }: { readonly id: string; readonly steps: readonly { readonly id: string }[] },
  learners: readonly LearnerView[],
): readonly StepProgress[] {
  return steps.map(({ id: step }) => {
    const stepKey = `${id}#${step}`;
    const failures = learners.flatMap((each) =>
      each.failures.filter((failure) => failure.place === stepKey),
    );
    return {
      step,
      here: learners.filter((each) => each.isOnline && each.lesson === id && each.step === step)
        .length,
      passed: learners.filter(({ passed }) => passed.includes(stepKey)).length,
      failed: failures.length,
      found: mostFrequent(failures.map(({ found }) => found)),
    };
  });
}

function mostFrequent(texts: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const text of texts) if (text !== '') counts.set(text, (counts.get(text) ?? 0) + 1);
  const sorted = [...counts].sort(([, a], [, b]) => b - a);
  return sorted.slice(0, foundMax).map(([text]) => text);
}
