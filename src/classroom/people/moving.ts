import { RejectedError } from '../messages/rejected-error.ts';
import type { LearnerState } from '../room/class-event.ts';
import type { Room } from '../room/room.ts';
import { backUp, checkedBackup, signedOut, storeFiles } from '../work/backup.ts';
import { learnerIn, tellSaved } from '../work/saved-files.ts';
import { withMarks } from '../work/submission-changes.ts';
import type { Assignment } from '../work/work-schemas.ts';
import { blobsOf } from './learners.ts';
import { remove, restore } from './removal.ts';

// Another server may lead the other class, so the owner's page carries the learner over as a backup of one person.
// The old class keeps the learner as removed. A move that fails halfway therefore loses nothing.

/** Removes the learner first, so that no later work is left behind. Call it in the room's turn. */
export async function moveOut(room: Room, id: string): Promise<string> {
  if (learnerIn(room, id).isWaiting) throw new RejectedError('unknown-learner');
  await remove(room, id);
  return await backUp(room, [learnerIn(room, id)]);
}

/** Adds the learner, or adds the work to the learner with the same student number. Call it in the room's turn. */
export async function moveIn(room: Room, text: string): Promise<void> {
  const backup = checkedBackup(text);
  const [moved, ...others] = backup.learners;
  if (moved === undefined || 0 < others.length) throw new RejectedError('invalid');
  const { learners, settings } = room.state;
  const known =
    learners.get(moved.id) ??
    [...learners.all].find(({ number }) => number !== '' && number === moved.number);
  const isFull =
    Math.min(settings.learnersMax, room.options.learnersMax) <= learners.present.length;
  if (isFull && known?.isRemoved !== false) throw new RejectedError('full');
  await storeFiles(room, backup);
  const state = {
    ...signedOut(moved),
    submissions: submissionsHere(room, signedOut(moved), backup.assignments),
    isRemoved: false,
    question: null,
    hint: null,
    vote: null,
  };
  const blobs = [state, ...(known ? [known] : [])].flatMap(blobsOf);
  // A learner who comes back brings a newer version of all that this class has kept.
  const isBack = known?.id === moved.id && known.isRemoved;
  const { id } = known ?? moved;
  await room.record(
    known && !isBack ? { type: 'moved-in', learner: id, state } : { type: 'learner', state },
  );
  await restore(room, id);
  tellSaved(room, id);
  await room.files.dropUnused(blobs);
}

/**
 * Matches assignments by id, which a copy keeps, or else by title. Marks are scaled to this class's points. The work
 * on any other assignment is stored, and appears when that assignment is copied here.
 */
function submissionsHere(
  { state }: Room,
  { submissions }: LearnerState,
  theirs: readonly Assignment[],
): LearnerState['submissions'] {
  const free = [...state.assignments.values()].filter(({ id }) => !Object.hasOwn(submissions, id));
  return Object.fromEntries(
    Object.entries(submissions).map(([id, submission]) => {
      const old = theirs.find((each) => each.id === id);
      const at = free.findIndex(({ title }) => title === old?.title);
      const here = state.assignments.get(id) ?? (at < 0 ? undefined : free.splice(at, 1)[0]);
      if (old === undefined || here === undefined) return [id, submission];
      return [here.id, withMarks(submission, 'scale', here.points / old.points)];
    }),
  );
}
