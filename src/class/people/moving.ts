import type { LearnerState } from '../core/class-event.ts';
import type { HostedClass } from '../core/hosted-class.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { backUp, checkedBackup, signedOut, storeFiles } from '../work/backup.ts';
import { learnerIn, tellSaved } from '../work/saved-files.ts';
import { adopt, withOrigins } from '../work/transferred-work.ts';
import type { Assignment } from '../work/work-schemas.ts';
import { blobsOf } from './learners.ts';
import { remove, restore } from './removal.ts';

// Another server may lead the other class, so the owner's page carries the learner over as a backup of one person.
// The old class keeps the learner as removed. A move that fails halfway therefore loses nothing.

/** Removes the learner first, so that no later work is left behind. Call it in the class's turn. */
export async function moveOut(klass: HostedClass, id: string): Promise<string> {
  if (learnerIn(klass, id).isWaiting) throw new RejectedError('unknown-learner');
  await remove(klass, id, { isMoved: true });
  return await backUp(klass, [learnerIn(klass, id)]);
}

/** Adds the learner, or adds the work to the learner with the same student number. Call it in the class's turn. */
export async function moveIn(klass: HostedClass, text: string): Promise<void> {
  const backup = checkedBackup(text);
  const [moved, ...others] = backup.learners;
  if (moved === undefined || 0 < others.length) throw new RejectedError('invalid');
  const { learners, settings } = klass.state;
  const known =
    learners.get(moved.id) ??
    [...learners.all].find(({ number }) => number !== '' && number === moved.number);
  const isFull =
    Math.min(settings.learnersMax, klass.options.learnersMax) <= learners.present.length;
  if (isFull && known?.isRemoved !== false) throw new RejectedError('full');
  await storeFiles(klass, backup);
  // A learner who comes back brings a newer version of what this class has kept.
  const isBack = known?.id === moved.id && known.isRemoved;
  const brought = submissionsHere(klass, signedOut(moved), backup.assignments);
  const state = {
    ...signedOut(moved),
    ...userStemHere(klass, moved),
    submissions: isBack ? withLeftBehind(brought, known) : brought,
    isRemoved: false,
    question: null,
    hint: null,
    vote: null,
  };
  const blobs = [state, ...(known ? [known] : [])].flatMap(blobsOf);
  const { id } = known ?? moved;
  // If the other roster had its own entry, the learner comes back with another id, but still with the newer work.
  if (known?.isRemoved && known.isMoved && !isBack) {
    const saved = { ...known.saved, ...state.saved };
    const submissions = { ...known.submissions, ...state.submissions };
    await klass.record({ type: 'learner', state: { ...known, saved, submissions } });
  }
  await klass.record(
    known && !isBack ? { type: 'moved-in', learner: id, state } : { type: 'learner', state },
  );
  await restore(klass, id);
  tellSaved(klass, id);
  await klass.files.dropUnused(blobs);
}

/** Adds this class's work on the assignments that the other class has deleted meanwhile. */
function withLeftBehind(
  brought: LearnerState['submissions'],
  known: LearnerState,
): LearnerState['submissions'] {
  const titles = Object.values(brought).map(({ origin }) => origin?.title);
  const lost = Object.entries(known.submissions).filter(
    ([id, { origin }]) =>
      Object.values(brought[id] ?? {}).every((field) => field === undefined) &&
      // Work from a third class may come back under another id.
      !(origin && titles.includes(origin.title)),
  );
  return { ...brought, ...Object.fromEntries(lost) };
}

/** A namesake in this class must not share the learner's Kafka user. With a space in its stem, a user name gets the id. */
function userStemHere({ state }: HostedClass, moved: LearnerState): { readonly userStem?: string } {
  const stemOf = ({ name, userStem = name }: LearnerState) => userStem.toLowerCase();
  const others = [...state.learners.all].filter(({ id }) => id !== moved.id);
  return others.map(stemOf).includes(stemOf(moved)) ? { userStem: `${stemOf(moved)} ` } : {};
}

function submissionsHere(
  { state }: HostedClass,
  learner: LearnerState,
  theirs: readonly Assignment[],
): LearnerState['submissions'] {
  const brought = withOrigins(learner, theirs);
  const ours = [...state.assignments.values()];
  // A copy takes its work before another assignment of the same title can.
  const copies = ours.filter(({ id }) => Object.hasOwn(brought, id));
  return [...copies, ...ours].reduce(adopt, brought);
}
