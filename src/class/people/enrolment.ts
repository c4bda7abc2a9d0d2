import type { Person } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import type { Room } from '../room/room.ts';
import { tellSaved } from '../work/saved-files.ts';
import { visibleText } from './display-name.ts';
import { matchRoster } from './match-roster.ts';
import { remove } from './removal.ts';

/**
 * Adds the people whom the class does not have yet, so a roster can be imported twice. Locks the class, so that only
 * personal codes open it. Rejects with RejectedError before it changes anything.
 */
export async function enrol(room: Room, listed: readonly Person[]): Promise<void> {
  const people = listed.map(cleaned);
  const numbers = people.flatMap(({ id }) => id || []);
  if (new Set(numbers).size < numbers.length) throw new RejectedError('number-taken');
  const { learners, settings } = room.state;
  const known = matchRoster(people, learners.all);
  const added = people.filter((_, at) => known[at] === undefined);
  const learnersMax = Math.min(settings.learnersMax, room.options.learnersMax);
  if (learnersMax < learners.present.length + added.length) throw new RejectedError('full');
  await room.record({ type: 'locked', isLocked: true });
  room.tell.board();
  const atMs = room.ports.clock.nowMs();
  await Promise.all(
    added.map(async ({ id: number, name }) => {
      const learner = room.newId();
      await room.record({ type: 'enrolled', learner, name, number, atMs });
      room.tell.about(learner);
    }),
  );
  room.tell.room();
}

/** Changes a learner's name and student number. Rejects with RejectedError. */
export async function rename(room: Room, learner: string, person: Person): Promise<void> {
  const { id: number, name } = cleaned(person);
  const isTaken = [...room.state.learners.all].some(
    (each) => each.number === number && each.id !== learner,
  );
  if (number !== '' && isTaken) throw new RejectedError('number-taken');
  await room.record({ type: 'renamed', learner, name, number });
  room.tell.about(learner);
}

/** Copies the results of a duplicate to another learner, and removes the duplicate. Rejects with RejectedError. */
export async function merge(room: Room, from: string, into: string): Promise<void> {
  if (from === into || room.views.learner(into) === undefined)
    throw new RejectedError('unknown-learner');
  await room.record({ type: 'merged', learner: into, from, mergedAtMs: room.ports.clock.nowMs() });
  await handOverNumber(room, from, into);
  room.tell.about(into);
  tellSaved(room, into);
  await remove(room, from);
}

/** The duplicate gives up its number first, because a number is unique among removed learners too. */
async function handOverNumber(room: Room, from: string, into: string): Promise<void> {
  const [duplicate, remaining] = [from, into].map((id) => room.state.learners.get(id));
  if (!duplicate?.number || remaining?.number !== '') return;
  const { name, number } = duplicate;
  await room.record({ type: 'renamed', learner: from, name, number: '' });
  await room.record({ type: 'renamed', learner: into, name: remaining.name, number });
}

function cleaned(person: Person): Person {
  const name = visibleText(person.name);
  if (name === '') throw new RejectedError('bad-name');
  return { id: visibleText(person.id.normalize('NFKC')), name };
}
