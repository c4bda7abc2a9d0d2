import { checksumOf } from '../../course/model/checksum.ts';
import type { HostedClass } from '../core/hosted-class.ts';
import { currentStepKey, mayWithdraw } from '../grades/grade-rules.ts';
import { deadlinesOf } from '../grades/grade-words.ts';
import type { InstructorMessage, LearnerRequest } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { visibleText } from '../people/display-name.ts';
import { learnerIn, readBlob, storeBlob } from './saved-files.ts';
import { assignmentsMax, jsonBytes, submissionBytesMax } from './work-limits.ts';
import type { Assignment, Submission, SubmittedFiles } from './work-schemas.ts';

type Message<T> = Extract<InstructorMessage, { readonly type: T }>;

interface Work {
  readonly learner: string;
  readonly assignment: string;
}

function assignmentIn(klass: HostedClass, id: string): Assignment {
  const assignment = klass.state.assignments.get(id);
  if (assignment === undefined) throw new RejectedError('unknown-assignment');
  return assignment;
}

/** Throws RejectedError if the learner or the assignment is gone. */
export function submissionIn(klass: HostedClass, { learner, assignment }: Work): Submission {
  return learnerIn(klass, learner).submissions[assignmentIn(klass, assignment).id] ?? {};
}

/** Adds an assignment, or changes the one with this id. */
export async function assign(
  klass: HostedClass,
  given: Assignment,
  { marks, base }: Pick<Message<'assign'>, 'marks' | 'base'> = {},
): Promise<void> {
  const { assignments } = klass.state;
  const assignment = {
    ...given,
    title: visibleText(given.title),
    steps: [...new Set(given.steps)],
  };
  if (assignment.title === '') throw new RejectedError('bad-name');
  if ((given.closesAtMs ?? Number.POSITIVE_INFINITY) < (given.dueAtMs ?? 0))
    throw new RejectedError('invalid');
  if (base !== undefined && base !== checksumOf(assignmentIn(klass, given.id)))
    throw new RejectedError('conflict');
  if (!assignments.has(given.id) && assignmentsMax <= assignments.size)
    throw new RejectedError('too-many-assignments');
  await klass.record({ type: 'assigned', assignment, ...(marks && { marks }) });
  tellAssignments(klass);
}

export async function setTimeZone(klass: HostedClass, name: string): Promise<void> {
  const sinceMs = klass.state.zone?.sinceMs ?? klass.ports.clock.nowMs();
  await klass.record({ type: 'zoned', zone: { name, sinceMs } });
  if (0 < klass.state.assignments.size) tellAssignments(klass);
  else klass.tell.room();
}

function refuseIfClosed(klass: HostedClass, work: Work): void {
  const { extendedToMs } = submissionIn(klass, work);
  const { closesAtMs } = deadlinesOf(assignmentIn(klass, work.assignment), extendedToMs);
  if (closesAtMs !== null && closesAtMs < klass.ports.clock.nowMs())
    throw new RejectedError('closed');
}

/** Returns a hash of the programs, whatever they are named. Their output would differ with each run. */
function digestOf(files: SubmittedFiles): { readonly digest?: string } {
  const all = Object.values(files)
    .flatMap(Object.values)
    .flatMap(Object.entries<string>);
  const programs = all.filter(([path]) => /\.([cm]?[jt]s|java)$/.test(path));
  const texts = (0 < programs.length ? programs : all).map(([, text]) => text).sort();
  return texts.length === 0 ? {} : { digest: checksumOf(texts).slice(0, 16) };
}

/** Deletes an assignment with its submissions and comments. Passed steps and edited files stay. */
export async function unassign(klass: HostedClass, assignment: string): Promise<void> {
  const submitted = [...klass.state.learners.all].flatMap(
    ({ submissions }) => submissions[assignment]?.handIn?.blob ?? [],
  );
  await klass.record({ type: 'unassigned', assignment });
  tellAssignments(klass);
  await klass.files.dropUnused(submitted);
}

function tellAssignments(klass: HostedClass): void {
  const assignments = [...klass.state.assignments.values()];
  klass.members.tell('learner', { type: 'assignments', assignments });
  // One message, because one for each learner could overflow an instructor's connection.
  klass.members.tell('instructor', { type: 'learners', learners: klass.views.learners() });
  klass.tell.room();
  for (const { id } of klass.state.learners.present) klass.tell.grades(id);
}

/** Replaces the learner's submission. */
export async function submit(
  klass: HostedClass,
  learner: string,
  { assignment, files }: LearnerRequest & { readonly type: 'hand-in' },
): Promise<void> {
  const work = { learner, assignment };
  const atMs = klass.ports.clock.nowMs();
  refuseIfClosed(klass, work);
  klass.files.spend(learner, checkedSize(klass, assignment, files));
  await storeBlob(klass, files, (blob) => [
    submissionIn(klass, work).handIn?.blob,
    {
      type: 'submitted',
      ...work,
      change: { handIn: { blob, atMs, isImported: false, ...digestOf(files) } },
    },
  ]);
  klass.tell.about(learner);
}

/** Deletes the learner's submission. Passed steps and edited files stay. Call it in the class's turn. */
export async function withdraw(
  klass: HostedClass,
  learner: string,
  { assignment, handIn: id }: LearnerRequest & { readonly type: 'withdraw' },
): Promise<void> {
  const submission = submissionIn(klass, { learner, assignment });
  const blob = submission.handIn?.blob;
  refuseIfClosed(klass, { learner, assignment });
  if (blob?.id !== id || !mayWithdraw(submission)) throw new RejectedError('conflict');
  await klass.record({ type: 'withdrawn', learner, assignment, atMs: klass.ports.clock.nowMs() });
  klass.tell.about(learner);
  await klass.files.dropUnused([blob]);
}

function checkedSize(klass: HostedClass, assignment: string, files: SubmittedFiles): number {
  const { steps } = assignmentIn(klass, assignment);
  const isAssigned = (lesson: string) => steps.some((stepKey) => stepKey.startsWith(`${lesson}#`));
  if (!Object.keys(files).every(isAssigned)) throw new RejectedError('invalid');
  const bytes = jsonBytes(files);
  if (submissionBytesMax < bytes) throw new RejectedError('too-large');
  return bytes;
}

/** Stores a submission file. Only its results in the assignment count, and they count as reported. */
export async function importHomework(
  klass: HostedClass,
  message: Message<'import-hand-in'>,
): Promise<void> {
  const { learner, assignment, files, replaces } = message;
  const work = { learner, assignment };
  const current = (stepKey: string) => currentStepKey(stepKey, klass.options.formerSteps ?? {});
  const steps = new Set(assignmentIn(klass, assignment).steps.map(current));
  const assigned = (stepKeys: readonly string[]) =>
    stepKeys.filter((each) => steps.has(current(each)));
  const results = { passed: assigned(message.passed), helped: assigned(message.helped) };
  const atMs = Math.min(message.savedAtMs, klass.ports.clock.nowMs());
  checkedSize(klass, assignment, files);
  await storeBlob(klass, files, (blob) => {
    const old = submissionIn(klass, work).handIn?.blob;
    if ((old?.id ?? null) !== replaces) throw new RejectedError('conflict');
    return [
      old,
      { type: 'imported', learner, ...results, savedAtMs: atMs, isMerged: true },
      {
        type: 'submitted',
        ...work,
        change: { handIn: { blob, atMs, isImported: true, ...digestOf(files) } },
      },
    ];
  });
  klass.tell.about(learner);
}

export async function readSubmission(klass: HostedClass, work: Work): Promise<unknown> {
  return await readBlob(klass, submissionIn(klass, work).handIn?.blob);
}

/** Stores the instructor's points and comment, or an extension. */
export async function judge(
  klass: HostedClass,
  message: Message<'grade' | 'extend'>,
): Promise<void> {
  const { learner, assignment } = message;
  submissionIn(klass, message);
  const change =
    message.type === 'grade'
      ? { points: message.points, comment: message.comment }
      : { extendedToMs: message.dueAtMs };
  await klass.record({ type: 'submitted', learner, assignment, change });
  klass.tell.about(learner);
}

/** Stores the results of Re-check, if the submission is still the one that was run. */
export async function storeRecheck(klass: HostedClass, message: Message<'recheck'>): Promise<void> {
  const { learner, assignment, superseded = [] } = message;
  if (submissionIn(klass, message).handIn?.blob.id !== message.handIn)
    throw new RejectedError('conflict');
  const { steps } = assignmentIn(klass, assignment);
  const results = message.results.filter(({ place }) => steps.includes(place));
  await klass.record({ type: 'rechecked', learner, assignment, results, superseded });
  klass.tell.about(learner);
}
