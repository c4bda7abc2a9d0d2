import type { LearnerView } from '../messages/server-messages.ts';
import type { Assignment } from '../work/work-schemas.ts';
import { gradeIn } from './assignment-rows.ts';
import type { GradeRows } from './gradebook.ts';

// The headers stay English in every language. A learner who has not begun gets an empty cell, and not 0.

/**
 * Canvas requires these five columns in this order (`lib/gradebook_importer.rb`). It finds a learner by the SIS id or
 * else by the name, and an assignment by its title.
 */
export function canvasGradebook(
  learners: readonly LearnerView[],
  assignments: readonly Assignment[],
): GradeRows {
  return [
    [
      'Student',
      'ID',
      'SIS User ID',
      'SIS Login ID',
      'Section',
      ...assignments.map(({ title }) => title),
    ],
    ['Points Possible', '', '', '', '', ...assignments.map(({ points }) => points)],
    ...learners.map((learner) => [
      learner.name,
      '',
      learner.number,
      '',
      '',
      ...assignments.map((each) => gradeIn(learner, each)?.points ?? ''),
    ]),
  ];
}

/** Moodle finds a learner by the ID number and refuses a file with an empty one, so those learners are left out. */
export function moodleGradebook(
  learners: readonly LearnerView[],
  assignments: readonly Assignment[],
): GradeRows {
  return [
    [
      'ID number',
      'Full name',
      ...assignments.flatMap(({ title }) => [title, `${title} (Feedback)`]),
    ],
    ...learners
      .filter(({ number }) => number !== '')
      .map((learner) => [
        learner.number,
        learner.name,
        ...assignments.flatMap((each) => {
          const { points = '', comment = '' } = gradeIn(learner, each) ?? {};
          return [points, comment];
        }),
      ]),
  ];
}
