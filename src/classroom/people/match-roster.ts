import type { Person } from '../messages/client-messages.ts';
import { nameKey } from './display-name.ts';

interface Listed {
  readonly number: string;
  readonly name: string;
  readonly isEnrolled: boolean;
}

/**
 * Returns, for each person of a roster, the learner who is that person. A person without a student number is matched by
 * name, and only to a learner from an earlier roster.
 */
export function matchRoster<Learner extends Listed>(
  people: readonly Person[],
  learners: Iterable<Learner>,
): readonly (Learner | undefined)[] {
  const unmatched = Array.from(learners, (learner) => ({ learner, key: nameKey(learner.name) }));
  return people.map(({ id, name }) => {
    const wanted = nameKey(name);
    const at = unmatched.findIndex(({ learner, key }) =>
      id === '' ? learner.isEnrolled && key === wanted : learner.number === id,
    );
    return at < 0 ? undefined : unmatched.splice(at, 1)[0]?.learner;
  });
}
