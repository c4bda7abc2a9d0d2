import type { ClassEvent } from '../core/class-event.ts';
import { roundPoints } from '../grades/round-points.ts';
import type { MarksChoice, Submission } from './work-schemas.ts';

// How events change a submission. A failed re-check stands until a later one passes.

type Rechecks = NonNullable<Submission['rechecks']>;

/** Returns the failures, which outlast the submission that they were found in. */
function standing({ rechecks = {} }: Submission, flags: Partial<Rechecks[string]> = {}): Rechecks {
  const failures = Object.entries(rechecks).filter(([, { passed }]) => !passed);
  return asEarlier(Object.fromEntries(failures), flags);
}

function asEarlier(rechecks: Rechecks, flags: Partial<Rechecks[string]> = {}): Rechecks {
  return Object.fromEntries(
    Object.entries(rechecks).map(([stepKey, each]) => [
      stepKey,
      { ...each, isEarlier: true, ...flags },
    ]),
  );
}

export function withChange(submission: Submission, given: Submission): Submission {
  const change = { ...given };
  if (given.points !== undefined) change.isMarkOld = false;
  else if (given.handIn !== undefined && typeof submission.points === 'number')
    change.isMarkOld = true;
  // Only release f787ccfa wrote `rechecks` in this event, to replace all results.
  if (change.rechecks !== undefined) {
    const rechecks = { ...standing(submission, { wasDropped: true }), ...change.rechecks };
    return { ...submission, ...change, rechecks };
  }
  if (change.handIn === undefined) return { ...submission, ...change };
  const { unchecked, ...kept } = submission;
  return { ...kept, ...change, rechecks: asEarlier(submission.rechecks ?? {}) };
}

export function withRecheck(
  submission: Submission,
  { results, superseded }: Extract<ClassEvent, { readonly type: 'rechecked' }>,
): Submission {
  const rechecks = { ...submission.rechecks };
  const unchecked: string[] = [];
  for (const stepKey of superseded) delete rechecks[stepKey];
  for (const { place, passed, found } of results) {
    if (passed === null) unchecked.push(place);
    else rechecks[place] = { passed, found };
  }
  const wasRechecked = submission.wasRechecked === true || unchecked.length < results.length;
  return { ...submission, rechecks, unchecked, wasRechecked };
}

export function withoutSubmission(submission: Submission, withdrawnAtMs: number): Submission {
  const { handIn, unchecked, ...kept } = submission;
  return { ...kept, rechecks: standing(submission), withdrawnAtMs };
}

/** Applies the instructor's choice after the assignment's points have grown by `factor`. */
export function withMarks(submission: Submission, choice: MarksChoice, factor: number): Submission {
  if (typeof submission.points !== 'number' || choice === 'keep') return submission;
  const points = choice === 'clear' ? null : roundPoints(submission.points * factor);
  return { ...submission, points };
}

/** Joins two submissions of one person. The submission, mark and comment of `own` win. The failures of both stand. */
export function joinSubmissions(own: Submission, other: Submission): Submission {
  const [kept, dropped] = own.handIn === undefined ? [other, own] : [own, other];
  const failed = Object.entries(kept.rechecks ?? {}).filter(([, { passed }]) => !passed);
  const marked = typeof own.points === 'number' ? own : other;
  return {
    ...other,
    ...own,
    rechecks: { ...kept.rechecks, ...standing(dropped), ...Object.fromEntries(failed) },
    unchecked: kept.unchecked ?? [],
    wasRechecked: own.wasRechecked === true || other.wasRechecked === true,
    points: marked.points ?? null,
    isMarkOld: marked.isMarkOld === true || marked !== kept,
    comment: own.comment || other.comment || '',
    extendedToMs: Math.max(own.extendedToMs ?? 0, other.extendedToMs ?? 0) || null,
  };
}
