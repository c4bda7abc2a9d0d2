import { checksumOf } from '../../course/model/checksum.ts';
import { currentPlace, mayWithdraw } from '../grades/grade-rules.ts';
import { deadlinesOf } from '../grades/grade-words.ts';
import type { InstructorMessage, LearnerRequest } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { visibleText } from '../people/display-name.ts';
import type { Room } from '../room/room.ts';
import { learnerIn, readBlob, storeBlob } from './saved-files.ts';
import { assignmentsMax, handInBytesMax, jsonBytes } from './work-limits.ts';
import type { Assignment, HandInFiles, Submission } from './work-schemas.ts';

type Message<T> = Extract<InstructorMessage, { readonly type: T }>;

interface Work {
  readonly learner: string;
  readonly assignment: string;
}

function assignmentIn(room: Room, id: string): Assignment {
  const assignment = room.state.assignments.get(id);
  if (assignment === undefined) throw new RejectedError('unknown-assignment');
  return assignment;
}

/** Throws RejectedError if the learner or the assignment is gone. */
export function submissionIn(room: Room, { learner, assignment }: Work): Submission {
  return learnerIn(room, learner).submissions[assignmentIn(room, assignment).id] ?? {};
}

/** Adds an assignment, or changes the one with this id. */
export async function assign(
  room: Room,
  given: Assignment,
  { marks, base }: Pick<Message<'assign'>, 'marks' | 'base'> = {},
): Promise<void> {
  const { assignments } = room.state;
  const assignment = {
    ...given,
    title: visibleText(given.title),
    steps: [...new Set(given.steps)],
  };
  if (assignment.title === '') throw new RejectedError('bad-name');
  if ((given.closesAtMs ?? Number.POSITIVE_INFINITY) < (given.dueAtMs ?? 0))
    throw new RejectedError('invalid');
  if (base !== undefined && base !== checksumOf(assignmentIn(room, given.id)))
    throw new RejectedError('conflict');
  if (!assignments.has(given.id) && assignmentsMax <= assignments.size)
    throw new RejectedError('too-many-assignments');
  await room.record({ type: 'assigned', assignment, ...(marks && { marks }) });
  tellAssignments(room);
}

export async function setTimeZone(room: Room, name: string): Promise<void> {
  const sinceMs = room.state.zone?.sinceMs ?? room.ports.clock.nowMs();
  await room.record({ type: 'zoned', zone: { name, sinceMs } });
  if (0 < room.state.assignments.size) tellAssignments(room);
  else room.tell.room();
}

function refuseIfClosed(room: Room, work: Work): void {
  const { extendedToMs } = submissionIn(room, work);
  const { closesAtMs } = deadlinesOf(assignmentIn(room, work.assignment), extendedToMs);
  if (closesAtMs !== null && closesAtMs < room.ports.clock.nowMs())
    throw new RejectedError('closed');
}

/** Returns a hash of the programs, whatever they are named. Their output would differ with each run. */
function digestOf(files: HandInFiles): { readonly digest?: string } {
  const all = Object.values(files)
    .flatMap(Object.values)
    .flatMap(Object.entries<string>);
  const programs = all.filter(([path]) => /\.([cm]?[jt]s|java)$/.test(path));
  const texts = (0 < programs.length ? programs : all).map(([, text]) => text).sort();
  return texts.length === 0 ? {} : { digest: checksumOf(texts).slice(0, 16) };
}

/** Deletes an assignment with its hand-ins and comments. Passed steps and edited files stay. */
export async function unassign(room: Room, assignment: string): Promise<void> {
  const handIns = [...room.state.learners.all].flatMap(
    ({ submissions }) => submissions[assignment]?.handIn?.blob ?? [],
  );
  await room.record({ type: 'unassigned', assignment });
  tellAssignments(room);
  await room.files.dropUnused(handIns);
}

function tellAssignments(room: Room): void {
  const assignments = [...room.state.assignments.values()];
  room.members.tell('learner', { type: 'assignments', assignments });
  // One message, because one for each learner could overflow an instructor's connection.
  room.members.tell('instructor', { type: 'learners', learners: room.views.learners() });
  room.tell.room();
  for (const { id } of room.state.learners.present) room.tell.grades(id);
}

/** Replaces the learner's hand-in. */
export async function handIn(
  room: Room,
  learner: string,
  { assignment, files }: LearnerRequest & { readonly type: 'hand-in' },
): Promise<void> {
  const work = { learner, assignment };
  const atMs = room.ports.clock.nowMs();
  refuseIfClosed(room, work);
  room.files.spend(learner, checkedSize(room, assignment, files));
  await storeBlob(room, files, (blob) => [
    submissionIn(room, work).handIn?.blob,
    {
      type: 'submitted',
      ...work,
      change: { handIn: { blob, atMs, isImported: false, ...digestOf(files) } },
    },
  ]);
  room.tell.about(learner);
}

/** Deletes the learner's hand-in. Passed steps and edited files stay. Call it in the room's turn. */
export async function withdraw(
  room: Room,
  learner: string,
  { assignment, handIn: id }: LearnerRequest & { readonly type: 'withdraw' },
): Promise<void> {
  const submission = submissionIn(room, { learner, assignment });
  const blob = submission.handIn?.blob;
  refuseIfClosed(room, { learner, assignment });
  if (blob?.id !== id || !mayWithdraw(submission)) throw new RejectedError('conflict');
  await room.record({ type: 'withdrawn', learner, assignment, atMs: room.ports.clock.nowMs() });
  room.tell.about(learner);
  await room.files.dropUnused([blob]);
}

function checkedSize(room: Room, assignment: string, files: HandInFiles): number {
  const { steps } = assignmentIn(room, assignment);
  const isAssigned = (lesson: string) => steps.some((place) => place.startsWith(`${lesson}#`));
  if (!Object.keys(files).every(isAssigned)) throw new RejectedError('invalid');
  const bytes = jsonBytes(files);
  if (handInBytesMax < bytes) throw new RejectedError('too-large');
  return bytes;
}

/** Stores a hand-in file. Only its results in the assignment count, and they count as reported. */
export async function importHandIn(room: Room, message: Message<'import-hand-in'>): Promise<void> {
  const { learner, assignment, files, replaces } = message;
  const work = { learner, assignment };
  const current = (place: string) => currentPlace(place, room.options.formerSteps ?? {});
  const steps = new Set(assignmentIn(room, assignment).steps.map(current));
  const assigned = (places: readonly string[]) => places.filter((each) => steps.has(current(each)));
  const results = { passed: assigned(message.passed), helped: assigned(message.helped) };
  const atMs = Math.min(message.savedAtMs, room.ports.clock.nowMs());
  checkedSize(room, assignment, files);
  await storeBlob(room, files, (blob) => {
    const old = submissionIn(room, work).handIn?.blob;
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
  room.tell.about(learner);
}

export async function readHandIn(room: Room, work: Work): Promise<unknown> {
  return await readBlob(room, submissionIn(room, work).handIn?.blob);
}

/** Stores the instructor's points and comment, or an extension. */
export async function judge(room: Room, message: Message<'grade' | 'extend'>): Promise<void> {
  const { learner, assignment } = message;
  submissionIn(room, message);
  const change =
    message.type === 'grade'
      ? { points: message.points, comment: message.comment }
      : { extendedToMs: message.dueAtMs };
  await room.record({ type: 'submitted', learner, assignment, change });
  room.tell.about(learner);
}

/** Stores the results of Re-check, if the hand-in is still the one that was run. */
export async function storeRecheck(room: Room, message: Message<'recheck'>): Promise<void> {
  const { learner, assignment, superseded = [] } = message;
  if (submissionIn(room, message).handIn?.blob.id !== message.handIn)
    throw new RejectedError('conflict');
  const { steps } = assignmentIn(room, assignment);
  const results = message.results.filter(({ place }) => steps.includes(place));
  await room.record({ type: 'rechecked', learner, assignment, results, superseded });
  room.tell.about(learner);
}
