import type { LearnerMessage, LearnerRequest } from '../messages/client-messages.ts';
import { type Connection, send } from '../people/members.ts';
import { dismiss, remove, unseat } from '../people/removal.ts';
import { hashOf } from '../people/secrets.ts';
import { handIn, withdraw } from '../work/assignments.ts';
import { readFiles, saveFiles } from '../work/saved-files.ts';
import type { Room } from './room.ts';

/** Does what a learner's browser asks for. */
export async function fromLearner(
  room: Room,
  connection: Connection,
  { learner, message }: { readonly learner: string; readonly message: LearnerMessage },
): Promise<void> {
  const atMs = room.ports.clock.nowMs();
  switch (message.type) {
    case 'at':
      await room.record({ ...message, type: 'moved', learner, atMs });
      return room.tell.about(learner);
    case 'checked':
      await room.record({ ...message, learner, atMs });
      confirmStored(connection, message.id);
      room.tell.about(learner);
      if (message.passed) await room.cluster.verify(learner, `${message.lesson}#${message.step}`);
      return;
    case 'ask':
      await room.record({ ...message, type: 'asked', learner, atMs });
      confirmStored(connection, message.id);
      return room.tell.about(learner);
    case 'unask':
      await room.record({ type: 'resolved', learner });
      return room.tell.about(learner);
    case 'vote':
      return await vote(room, connection, learner, message);
    case 'confirm':
      await room.record({ ...message, type: 'confirmed', learner });
      return room.tell.about(learner);
    case 'allow':
      room.screens.answer(learner, message.consent, message.isAllowed);
      if (message.consent === 'show') room.tell.board();
      return room.tell.about(learner);
    case 'screen':
      if (connection.screenLimit.take()) room.screens.publish(learner, message);
      return;
    case 'look':
      return room.screens.look(connection, message.isLooking);
    case 'leave':
      // The results of an enrolled learner are the instructor's records.
      return await (room.state.learners.get(learner)?.isEnrolled ? remove : dismiss)(room, learner);
    case 'show-me':
      await room.record({
        type: 'helped',
        learner,
        place: `${message.lesson}#${message.step}`,
        atMs,
      });
      confirmStored(connection, message.id);
      return room.tell.about(learner);
    case 'sign-out':
      await room.record({ type: 'signed-out', learner, tokenHash: hashOf(message.token) });
      confirmStored(connection, message.id);
      // Each browser enters again. Only those with another token succeed.
      unseat(room, learner, { type: 'admitted' });
      return room.tell.about(learner);
  }
}

/** Handles a request about the learner's own files, and returns the result. Rejects with RejectedError. */
export async function learnerRequest(
  room: Room,
  learner: string,
  request: LearnerRequest,
): Promise<unknown> {
  switch (request.type) {
    case 'save-files':
      return await saveFiles(room, learner, request);
    case 'read-files':
      room.files.spend(
        learner,
        (room.state.learners.get(learner)?.saved[request.lesson]?.bytes ?? 0) / 4,
      );
      return await readFiles(room, learner, request.lesson);
    case 'hand-in':
      return await handIn(room, learner, request);
    case 'withdraw':
      return await room.inTurn(() => withdraw(room, learner, request));
  }
}

async function vote(
  room: Room,
  connection: Connection,
  learner: string,
  { id, poll, choice }: LearnerMessage & { readonly type: 'vote' },
): Promise<void> {
  if (room.state.poll?.isOpen !== true || room.state.poll.id !== poll) return;
  await room.record({ type: 'voted', learner, poll, choice });
  confirmStored(connection, id);
  room.tell.counts();
}

function confirmStored(connection: Connection, id: string | undefined): void {
  if (id !== undefined) send(connection, { type: 'stored', id });
}
