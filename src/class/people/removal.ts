import type { ServerMessage } from '../messages/server-messages.ts';
import type { Room } from '../room/room.ts';
import { blobsOf } from './learners.ts';
import { send } from './members.ts';

/** Takes a learner out of the class. Results, tokens and topics are kept, so `restore` undoes it. */
export async function remove(
  room: Room,
  learner: string,
  cause: { readonly isMoved?: true } = {},
): Promise<void> {
  // A learner at the door has nothing to keep, and must not block a name.
  if (room.state.learners.get(learner)?.isWaiting === true) return await dismiss(room, learner);
  await room.record({ type: 'removed', learner, isRemoved: true, ...cause });
  if (cause.isMoved) unseat(room, learner, { type: 'refused', reason: 'moved' });
  tellLeft(room, learner);
  room.tell.room();
}

export async function restore(room: Room, learner: string): Promise<void> {
  await room.record({ type: 'removed', learner, isRemoved: false });
  room.tell.about(learner);
  room.tell.room();
}

/** Erases a learner with results and topics. The event log forgets the learner within a minute. */
export async function dismiss(room: Room, learner: string): Promise<void> {
  const known = room.state.learners.get(learner);
  if (known === undefined) return;
  await room.record({ type: 'left', learner });
  tellLeft(room, learner);
  if (known.isRemoved) room.tell.room();
  room.journal.rewriteSoon();
  await room.files.dropUnused(blobsOf(known));
  await room.ports.cluster.disconnect(known);
}

/** Gives a learner a new personal code, and signs out every browser. */
export async function resetCode(room: Room, learner: string): Promise<void> {
  await room.record({ type: 'code-reset', learner });
  unseat(room, learner, { type: 'refused', reason: 'unknown-token' });
  room.tell.about(learner);
}

/** Ends all that the learner's open connections may do, and sends them a last message. */
export function unseat(room: Room, learner: string, message: ServerMessage): void {
  const wasShown = room.screens.shown === learner;
  room.screens.end(learner);
  for (const connection of room.members.of(learner)) {
    room.screens.look(connection, false);
    room.members.change(connection);
    send(connection, message);
  }
  room.ports.cluster.cut(learner);
  if (wasShown) room.tell.board();
}

function tellLeft(room: Room, learner: string): void {
  unseat(room, learner, { type: 'removed' });
  for (const role of ['instructor', 'observer'] as const) {
    room.members.tell(role, { type: 'left', learner });
  }
}
