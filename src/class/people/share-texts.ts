import type { LearnerState } from '../core/class-event.ts';

/**
 * Replaces a learner's texts with the equal ones in `known`, and adds new ones to it. All learners name the same steps,
 * but parsing JSON gives each a copy of every name.
 */
export function shareTexts(learner: LearnerState, known: Map<string, string>): void {
  const shared = (text: string) => {
    if (!known.has(text)) known.set(text, text);
    return known.get(text) ?? text;
  };
  for (const list of ['passed', 'verified', 'helped'] as const)
    learner[list] = learner[list].map(shared);
  learner.failures = learner.failures.map(({ place, count, found }) => ({
    place: shared(place),
    count,
    found: shared(found),
  }));
}
