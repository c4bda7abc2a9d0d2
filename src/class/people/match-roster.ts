import type { Person } from '../messages/client-messages.ts';
import { withoutSeparators } from '../roster/headers.ts';
import { nameKey } from './display-name.ts';

interface Listed {
  readonly number: string;
  readonly name: string;
  readonly isEnrolled: boolean;
}

/**
 * Matches each roster entry to an existing learner by student number. An entry without a number matches by name.
 * Only learners from an earlier roster can match by name, and only if no entry has their number.
 */
export function matchRoster<Learner extends Listed>(
  people: readonly Person[],
  learners: Iterable<Learner>,
): readonly (Learner | undefined)[] {
  const unmatched = Array.from(learners, (learner) => ({ learner, key: nameKey(learner.name) }));
  const numbers = new Set(people.flatMap(({ id }) => id || []));
  return people.map(({ id, name }) => {
    const wanted = nameKey(name);
    const at = unmatched.findIndex(({ learner, key }) =>
      id === ''
        ? learner.isEnrolled && key === wanted && !numbers.has(learner.number)
        : learner.number === id || withoutSeparators(learner.number) === id,
    );
    return at < 0 ? undefined : unmatched.splice(at, 1)[0]?.learner;
  });
}
