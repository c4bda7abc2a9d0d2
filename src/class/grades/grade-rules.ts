import { currentStepId, type FormerSteps } from '../../course/model/former-steps.ts';
import type { LearnerState, Zone } from '../core/class-event.ts';
import { deliveryOf } from '../platforms/activities.ts';
import type { Assignment, Submission } from '../work/work-schemas.ts';
import { daysLate } from './days-late.ts';
import type { Correction, Grade, StepSource } from './grade.ts';
import { deadlinesOf, earnsPoints } from './grade-words.ts';
import { roundPoints } from './round-points.ts';

// The rules of this file are those of the table in docs/ASSIGNMENTS.md.

/** What a grade depends on, apart from the learner. */
export interface GradedClass {
  readonly assignments: ReadonlyMap<string, Assignment>;
  readonly zone: Zone | undefined;
  readonly launched: ReadonlySet<string>;
}

interface Result {
  source: StepSource;
  readonly atMs: number;
}

/** One step of an assignment, for one learner. */
interface StepWork {
  readonly result: Result | undefined;
  readonly recheck: NonNullable<Submission['rechecks']>[string] | undefined;
}

interface Work {
  readonly assignment: Assignment;
  readonly submission: Submission;
  readonly steps: readonly StepWork[];
  readonly zone: Zone | undefined;
}

/** Returns today's name of a step, which may have changed with an update of the course. */
export function currentStepKey(
  stepKey: string,
  formerSteps: Readonly<Record<string, FormerSteps>>,
): string {
  const at = stepKey.indexOf('#');
  const lesson = stepKey.slice(0, at);
  const step = currentStepId(stepKey.slice(at + 1), formerSteps[lesson] ?? {});
  return step === null ? stepKey : `${lesson}#${step}`;
}

/** Returns the learner's grades in the assignments that have a result, a submission or the instructor's words. */
export function gradesOf(
  learner: LearnerState,
  { assignments, zone, launched }: GradedClass,
  formerSteps: Readonly<Record<string, FormerSteps>> = {},
): readonly Grade[] {
  if (assignments.size === 0) return [];
  const current = (stepKey: string) => currentStepKey(stepKey, formerSteps);
  const results = resultsOf(learner, current);
  const wronglyHelped = new Set(
    learner.wronglyHelped?.map((stepKey) => results.get(current(stepKey))),
  );
  return [...assignments.values()].flatMap((assignment) => {
    const stored = learner.submissions[assignment.id];
    const submission = stored ?? {};
    const rechecks = new Map(
      Object.entries(submission.rechecks ?? {}).map(([stepKey, each]) => [current(stepKey), each]),
    );
    const steps = assignment.steps
      .map(current)
      .map((stepKey) => ({ result: results.get(stepKey), recheck: rechecks.get(stepKey) }));
    if (stored === undefined && !steps.some(({ result }) => result)) return [];
    const work = { assignment, submission, steps, zone };
    const grade = gradeOf(work);
    const corrections = correctionsOf(grade, work, wronglyHelped);
    if (0 < corrections.length) Object.assign(grade, { corrections });
    if (!launched.has(assignment.id)) return grade;
    return { ...grade, ...deliveryOf(grade, assignment, submission) };
  });
}

/** Returns the passed steps by their current names. */
function resultsOf(
  learner: LearnerState,
  current: (stepKey: string) => string,
): ReadonlyMap<string, Result> {
  const results = new Map<string, Result>();
  for (const stepKey of learner.passed.toReversed()) {
    results.set(current(stepKey), { source: 'reported', atMs: learner.passedAtMs[stepKey] ?? 0 });
  }
  for (const source of ['verified', 'helped'] as const) {
    for (const stepKey of learner[source]) {
      const result = results.get(current(stepKey));
      if (result !== undefined) result.source = source;
    }
  }
  return results;
}

/** The instructor keeps the files behind a judgement. A learner could otherwise get rid of a failed Re-check. */
export function mayWithdraw({ handIn, wasRechecked, points, comment }: Submission): boolean {
  return handIn?.isImported === false && !wasRechecked && typeof points !== 'number' && !comment;
}

function gradeOf({ assignment, submission, steps, zone }: Work): Grade {
  const { handIn, withdrawnAtMs, extendedToMs, points: mark, comment = '' } = submission;
  const { dueAtMs, closesAtMs } = deadlinesOf(assignment, extendedToMs);
  const { latePercent = 0 } = assignment;
  const share = assignment.points / steps.length;
  let [gross, lost, workedAtMs] = [0, 0, handIn?.atMs ?? 0];
  const sources = steps.map((step) => {
    const source = sourceOf(step, closesAtMs);
    if (step.result === undefined || source === 'afterClosing') return source;
    workedAtMs = Math.max(workedAtMs, step.result.atMs);
    if (!earnsPoints(source, assignment)) return source;
    // A program is as late as its submission, also while a new submission waits for Re-check.
    const atMs = Math.max(step.result.atMs, step.recheck ? (handIn?.atMs ?? 0) : 0);
    gross += 1;
    if (0 < latePercent)
      lost += Math.min(1, (latePercent * daysLate(dueAtMs, atMs, zone?.name)) / 100);
    return source;
  });
  const earned = roundPoints((assignment.points * (gross - lost)) / steps.length);
  const recheck = recheckStateOf(submission, steps);
  return {
    assignment: assignment.id,
    points: mark ?? earned,
    earned,
    ...(0 < lost && { penalty: roundPoints(roundPoints(share * gross) - earned) }),
    isOverridden: typeof mark === 'number',
    daysLate: daysLate(dueAtMs, workedAtMs, zone?.name),
    workedAtMs,
    ...(typeof extendedToMs === 'number' && { extendedToMs }),
    sources,
    findings: steps.flatMap((step, at) =>
      sources[at] === 'refuted' ? (step.recheck?.found ?? '') : [],
    ),
    ...(recheck && { recheck }),
    comment,
    handIn: latestSubmissionOf(submission, workedAtMs),
    ...(!handIn && withdrawnAtMs !== undefined && { withdrawnAtMs }),
  };
}

function sourceOf({ result, recheck }: StepWork, closesAtMs: number | null): StepSource | null {
  if (result === undefined) return null;
  if (closesAtMs !== null && closesAtMs < result.atMs) return 'afterClosing';
  if (recheck?.passed === false) return 'refuted';
  return recheck && !recheck.isEarlier && result.source !== 'helped' ? 'rechecked' : result.source;
}

function recheckStateOf(
  { handIn, wasRechecked, unchecked = [] }: Submission,
  steps: readonly StepWork[],
): Grade['recheck'] {
  if (0 < unchecked.length) return 'unchecked';
  if (handIn === undefined || !wasRechecked) return undefined;
  const results = steps.flatMap(({ recheck }) => recheck ?? []);
  return results.length === 0 || results.some(({ isEarlier }) => isEarlier) ? 'waiting' : undefined;
}

function latestSubmissionOf(submission: Submission, workedAtMs: number): Grade['handIn'] {
  if (submission.handIn === undefined) return null;
  const { blob, atMs, isImported, digest } = submission.handIn;
  return {
    id: blob.id,
    atMs,
    isImported,
    ...(digest && { digest }),
    ...(!isImported && atMs < workedAtMs && { isOld: true }),
    ...(submission.isMarkOld && typeof submission.points === 'number' && { isAfterMark: true }),
    ...(mayWithdraw(submission) && { mayWithdraw: true }),
  };
}

/** Computes the grade again with each fault of release f787ccfa that has left a trace in it. */
function correctionsOf(
  grade: Grade,
  work: Work,
  wronglyHelped: ReadonlySet<Result | undefined>,
): readonly Correction[] {
  const corrections: Correction[] = [];
  const compare = (reason: Correction['reason'], former: (step: StepWork) => StepWork) => {
    const before = gradeOf({ ...work, steps: work.steps.map(former) }).points;
    corrections.push({ reason, before, after: grade.points });
  };
  if (work.steps.some(({ recheck }) => recheck?.wasDropped))
    compare('failureStands', (step) =>
      step.recheck?.wasDropped ? { ...step, recheck: undefined } : step,
    );
  if (0 < wronglyHelped.size)
    compare('passedAlone', ({ result, recheck }) => ({
      result: result && wronglyHelped.has(result) ? { ...result, source: 'helped' } : result,
      recheck,
    }));
  if (0 < grade.daysLate && (grade.workedAtMs ?? 0) < (work.zone?.sinceMs ?? 0)) {
    const before = gradeOf({ ...work, zone: undefined }).daysLate;
    corrections.push({ reason: 'calendarDays', before, after: grade.daysLate });
  }
  return corrections.filter(({ before, after }) => before !== after);
}

/** Returns what the learner may know of a grade. While marks are hidden, that is only the learner's own work. */
export function forLearner(grade: Grade, { isHidden }: Assignment): Grade {
  if (!isHidden) return grade;
  const { assignment, daysLate: late, extendedToMs, withdrawnAtMs, handIn } = grade;
  return {
    assignment,
    points: 0,
    earned: 0,
    isOverridden: false,
    daysLate: late,
    ...(extendedToMs !== undefined && { extendedToMs }),
    sources: grade.sources.map((each) =>
      each === null || each === 'afterClosing' ? each : 'reported',
    ),
    findings: [],
    comment: '',
    handIn: handIn && { ...handIn, isAfterMark: undefined },
    ...(withdrawnAtMs !== undefined && { withdrawnAtMs }),
  };
}
