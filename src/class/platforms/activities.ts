import type { Delivery, Grade } from '../grades/grade.ts';
import { hasWork } from '../grades/grade-words.ts';
import { hashOf } from '../people/secrets.ts';
import type { Activity, Assignment, Submission } from '../work/work-schemas.ts';
import type { Score } from './platform-schemas.ts';

/** Returns the platform's activities through which the learner has launched the assignment, oldest first. */
export function activitiesOf(submission: Submission): readonly Activity[] {
  const { activities, link, delivered, deliveryFailure: failure, handIn } = submission;
  if (activities !== undefined || link === undefined) return activities ?? [];
  // That release counted every score as an attempt.
  return [{ link, delivered, failure, attempt: delivered ? handIn?.blob.id : undefined }];
}

function commentKeyOf(comment: string): string {
  return hashOf(comment).slice(0, 8);
}

export function scoreKeyOf({ points, comment }: Grade, assignment: Assignment): string {
  return `${points}/${assignment.points} ${commentKeyOf(comment)}`;
}

/** Returns the score that an activity still has to get. Opening an assignment sends none. */
export function scoreFor(
  activity: Activity,
  grade: Grade,
  assignment: Assignment,
): Score | undefined {
  const { points, comment, handIn, sources, workedAtMs } = grade;
  const chosen = grade.earlierHandIns?.find(({ id }) => id === grade.chosenHandIn);
  const isNewAttempt = handIn !== null && handIn.id !== activity.attempt;
  const isCurrent = !isNewAttempt && activity.delivered === scoreKeyOf(grade, assignment);
  if (assignment.isHidden || isCurrent || !(hasWork(grade) || activity.delivered)) return undefined;
  return {
    points,
    pointsMax: assignment.points,
    comment,
    isCommentNew: !activity.delivered?.endsWith(commentKeyOf(comment)),
    isNewAttempt,
    isComplete: handIn !== null || grade.isOverridden || sources.every(Boolean),
    submittedAtMs: (chosen ?? handIn)?.atMs ?? (workedAtMs || undefined),
  };
}

export function deliveryOf(
  grade: Grade,
  assignment: Assignment,
  submission: Submission,
): Delivery | undefined {
  const activities = activitiesOf(submission);
  if (!hasWork(grade) && !activities.some(({ delivered }) => delivered)) return undefined;
  if (activities.length === 0) return { delivery: 'not-launched' };
  if (assignment.isHidden) return { delivery: 'held' };
  const open = activities.filter((each) => scoreFor(each, grade, assignment));
  const deliveryFailure = open.find(({ failure }) => failure)?.failure;
  if (deliveryFailure) return { delivery: 'failed', deliveryFailure };
  return { delivery: open.length === 0 ? 'sent' : 'waiting' };
}
