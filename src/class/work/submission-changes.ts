import type { ClassEvent } from '../core/class-event.ts';
import { roundPoints } from '../grades/round-points.ts';
import {
  gradedVersionOf,
  marksOf,
  retainedMarks,
  sentAtMsOf,
  submittedVersionsOf,
} from './versions.ts';
import type { MarksChoice, Submission, SubmittedVersion } from './work-schemas.ts';

// How events change a submission. A failed re-check stands until a later one passes.

type EventOf<T> = Extract<ClassEvent, { readonly type: T }>;
export type Rechecks = NonNullable<Submission['rechecks']>;

/** Returns the failures, which outlast the submission that they were found in. */
export function standing({ rechecks = {} }: Submission): Rechecks {
  const failures = Object.entries(rechecks).filter(([, { passed }]) => !passed);
  return asEarlier(Object.fromEntries(failures));
}

export function asEarlier(rechecks: Rechecks): Rechecks {
  return Object.fromEntries(
    Object.entries(rechecks).map(([stepKey, each]) => [stepKey, { ...each, isEarlier: true }]),
  );
}

/** Makes a version the current one. The mark and the results of Re-check are then those of an earlier one. */
export function withHandIn(
  { unchecked, ...submission }: Submission,
  handIn: SubmittedVersion,
): Submission {
  return {
    ...submission,
    handIn,
    rechecks: asEarlier(submission.rechecks ?? {}),
    ...(typeof submission.points === 'number' && { isMarkOld: true }),
  };
}

export function withVersion(
  submission: Submission,
  { version, dropped, isSetAside, fallback }: EventOf<'version-submitted'>,
): Submission {
  if (isSetAside) return withSetAside(submission, version, { dropped, fallback });
  // The instructor has changed the time that counts.
  if (version.blob.id === submission.handIn?.blob.id) return { ...submission, handIn: version };
  const { chosenHandIn, resentAtMs, ...rest } = submission;
  const earlierHandIns = submittedVersionsOf(submission).filter(
    ({ blob }) => !dropped.includes(blob.id),
  );
  return withHandIn({ ...rest, earlierHandIns }, version);
}

function withSetAside(
  submission: Submission,
  version: SubmittedVersion,
  { dropped, fallback }: Pick<EventOf<'version-submitted'>, 'dropped' | 'fallback'>,
): Submission {
  const others = (submission.earlierHandIns ?? []).filter(({ blob }) => !dropped.includes(blob.id));
  const handIn =
    version.blob.id === submission.handIn?.blob.id
      ? others.find(({ blob }) => blob.id === fallback)
      : submission.handIn;
  return {
    ...submission,
    handIn,
    earlierHandIns: [...others.filter((each) => each !== handIn), version].sort(
      (a, b) => a.atMs - b.atMs,
    ),
  };
}

/** Makes the current mark an earlier one. */
function beforeNewMark(submission: Submission): Submission {
  const markVersion = (submission.markVersion ?? 0) + 1;
  return { ...submission, markVersion, earlierMarks: retainedMarks(marksOf(submission)) };
}

/** Takes back a mark that was given for this version. It stays among the earlier marks. */
export function withoutMarkOf(submission: Submission, { blob }: SubmittedVersion): Submission {
  if (submission.marker?.handIn !== blob.id) return submission;
  const { points, comment, marker, isMarkOld, ...rest } = beforeNewMark(submission);
  return rest;
}

export function withMark(
  submission: Submission,
  { points, comment, marker }: EventOf<'marked'>,
): Submission {
  const chosenHandIn = marker.handIn === submission.handIn?.blob.id ? undefined : marker.handIn;
  const next = {
    ...beforeNewMark(submission),
    points,
    comment,
    marker,
    chosenHandIn,
    isMarkOld: false,
  };
  if (chosenHandIn === submission.chosenHandIn) return next;
  return { ...next, rechecks: asEarlier(submission.rechecks ?? {}) };
}

/** A Re-check that passes never lowers a grade. Only a program that repairs a failure is as late as its submission. */
export function repairTimeOf(before: Rechecks[string] | undefined, submittedAtMs: number): number {
  if (before?.passed) return before.repairedAtMs;
  return before?.isEarlier ? submittedAtMs : (before?.repairedAtMs ?? 0);
}

export function withRecheck(
  submission: Submission,
  { results, superseded, submittedAtMs }: EventOf<'rechecked'>,
): Submission {
  const rechecks = { ...submission.rechecks };
  const unchecked: string[] = [];
  const importId = gradedVersionOf(submission)?.importId;
  for (const stepKey of superseded) delete rechecks[stepKey];
  for (const { place, passed, ...findings } of results) {
    const before = rechecks[place];
    const repairedAtMs = repairTimeOf(before, submittedAtMs);
    const repairs = before?.passed || !before?.isEarlier ? before?.repairs : before.importId;
    const origin = { ...(importId && { importId }), ...(repairs && { repairs }) };
    if (passed === null) unchecked.push(place);
    else rechecks[place] = { passed, ...findings, repairedAtMs, ...origin };
  }
  const wasRechecked = submission.wasRechecked === true || unchecked.length < results.length;
  return { ...submission, rechecks, unchecked, wasRechecked };
}

export function withoutSubmission(
  submission: Submission,
  { atMs: withdrawnAtMs, fallback }: EventOf<'withdrawn'>,
): Submission {
  const { handIn, unchecked, ...kept } = submission;
  const withdrawn = { ...kept, rechecks: standing(submission), withdrawnAtMs };
  const { earlierHandIns = [], resentAtMs, chosenHandIn, ...rest } = withdrawn;
  const restored = earlierHandIns.find(({ blob }) => blob.id === fallback);
  if (restored === undefined) return withdrawn;
  return {
    ...rest,
    handIn: restored,
    earlierHandIns: earlierHandIns.filter((each) => each !== restored),
  };
}

/** Applies the instructor's choice after the assignment's points have grown by `factor`. */
export function withMarks(submission: Submission, choice: MarksChoice, factor: number): Submission {
  if (typeof submission.points !== 'number' || choice === 'keep') return submission;
  const points = choice === 'clear' ? null : roundPoints(submission.points * factor);
  return points === submission.points ? submission : { ...beforeNewMark(submission), points };
}

/** Returns the one of two submissions whose files were submitted last. */
export function laterOf(own: Submission, other: Submission): Submission {
  if (own.handIn === undefined || other.handIn === undefined) return own.handIn ? own : other;
  return sentAtMsOf(own.handIn) < sentAtMsOf(other.handIn) ? other : own;
}

/**
 * Joins two submissions of one person. The files of `kept`, which is one of the two, stay current. The mark and the
 * comment of `own` win. The failures of both stand.
 */
export function joinSubmissions(own: Submission, other: Submission, kept: Submission): Submission {
  const dropped = kept === own ? other : own;
  const failed = Object.entries(kept.rechecks ?? {}).filter(([, { passed }]) => !passed);
  const marked = typeof own.points === 'number' ? own : other;
  return {
    ...other,
    ...own,
    ...(kept.handIn && {
      handIn: kept.handIn,
      earlierHandIns: kept.earlierHandIns,
      resentAtMs: kept.resentAtMs,
    }),
    rechecks: { ...kept.rechecks, ...standing(dropped), ...Object.fromEntries(failed) },
    unchecked: kept.unchecked ?? [],
    wasRechecked: own.wasRechecked === true || other.wasRechecked === true,
    points: marked.points ?? null,
    marker: marked.marker ?? own.marker,
    chosenHandIn: kept.chosenHandIn,
    acceptedAtMs: joinAccepted(own.acceptedAtMs, other.acceptedAtMs),
    isMarkOld: marked.isMarkOld === true || marked !== kept,
    ...(other.isExcused && { isExcused: true }),
    comment: own.comment || other.comment || '',
    extendedToMs: Math.max(own.extendedToMs ?? 0, other.extendedToMs ?? 0) || null,
  };
}

export function joinAccepted(
  own: Submission['acceptedAtMs'],
  other: Submission['acceptedAtMs'] = {},
): Record<string, number[]> {
  const joined = { ...own };
  for (const [place, times] of Object.entries(other))
    joined[place] = [...new Set([...(joined[place] ?? []), ...times])];
  return joined;
}
