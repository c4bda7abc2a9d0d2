import type { OwnerMessage } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { visibleText } from '../people/display-name.ts';
import { send } from '../people/members.ts';
import { moveIn, moveOut } from '../people/moving.ts';
import { unseat } from '../people/removal.ts';
import { assign } from '../work/assignments.ts';
import { restoreBackup } from '../work/backup.ts';
import { setCluster } from './from-instructor.ts';
import type { Room } from './room.ts';

/** Does what the server's owner asks for, and returns the result. Rejects with RejectedError. */
export async function fromOwner(room: Room, message: OwnerMessage): Promise<unknown> {
  const result = await room.inTurn(() => manage(room, message));
  room.tell.room();
  return result;
}

async function manage(room: Room, message: OwnerMessage): Promise<unknown> {
  switch (message.type) {
    case 'add-class':
      return await room.ports.host.addClass();
    case 'name-class': {
      const title = visibleText(message.title);
      if (title === '') throw new RejectedError('bad-name');
      return await room.record({ type: 'titled', title });
    }
    case 'archive':
      return await archive(room, message.isArchived);
    case 'platforms':
      if (room.ports.address.room !== 0) throw new RejectedError('invalid');
      return await room.record(message);
    case 'copy-assignment':
      if (room.state.assignments.has(message.assignment.id)) throw new RejectedError('conflict');
      return await assign(room, message.assignment);
    case 'restore-backup':
      return await restoreBackup(room, message.text);
    case 'move-out':
      return await moveOut(room, message.learner);
    case 'move-in':
      return await moveIn(room, message.text);
    case 'reset-link':
      return await resetLink(room);
  }
}

/** Closes the class for its learners, and stops its brokers. Instructors keep the results. */
async function archive(room: Room, isArchived: boolean): Promise<void> {
  await room.record({ type: 'archived', isArchived });
  if (!isArchived) return;
  for (const { id } of room.state.learners.present) {
    unseat(room, id, { type: 'refused', reason: 'archived' });
    room.tell.about(id);
  }
  await setCluster(room, false);
}

async function resetLink(room: Room): Promise<void> {
  await room.record({ type: 'link-reset', epoch: room.state.linkEpoch + 1 });
  const { members, screens } = room;
  for (const connection of [...members.with('instructor'), ...members.with('observer')]) {
    for (const learner of screens.closed(connection)) room.tell.about(learner);
    members.change(connection);
    // Each page enters again. Only the owner's succeed.
    send(connection, { type: 'admitted' });
  }
}
