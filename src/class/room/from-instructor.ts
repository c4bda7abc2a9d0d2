import type { InstructorMessage } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { enrol, merge, rename } from '../people/enrolment.ts';
import { type Connection, send } from '../people/members.ts';
import { dismiss, remove, resetCode, restore } from '../people/removal.ts';
import {
  assign,
  importHandIn,
  judge,
  readHandIn,
  setTimeZone,
  storeRecheck,
  unassign,
} from '../work/assignments.ts';
import { backUp } from '../work/backup.ts';
import type { ClassEvent } from './class-event.ts';
import type { Room } from './room.ts';

/** Messages that change every learner's page. Only one instructor at a time may send them. */
const forDriver: ReadonlySet<InstructorMessage['type']> = new Set([
  'announce',
  'lead',
  'poll',
  'end-poll',
  'timer',
  'show',
]);

/** A teaching assistant leads, helps and marks. Every other message of instructors is refused. */
const forAssistants: ReadonlySet<InstructorMessage['type']> = new Set([
  ...forDriver,
  'hint',
  'drive',
  'claim',
  'resolve',
  'admit',
  'watch',
  'unwatch',
  'ask-keyboard',
  'type',
  'grade',
  'read-hand-in',
  'recheck',
]);

type BoardEvent = Exclude<ClassEvent, { readonly type: 'learner' }>;

/** Does what an instructor's browser asks for, and returns the result. Rejects with RejectedError. */
export async function fromInstructor(
  room: Room,
  connection: Connection,
  message: InstructorMessage,
): Promise<unknown> {
  const { member } = connection;
  if (member.role !== 'instructor') return undefined;
  if (member.isAssistant && !forAssistants.has(message.type)) throw new RejectedError('forbidden');
  if (isForDriver(message) && room.state.driver !== member.seat) {
    throw new RejectedError('not-driver');
  }
  const learner = 'learner' in message ? message.learner : null;
  if (learner !== null && room.state.learners.get(learner) === undefined)
    throw new RejectedError('unknown-learner');
  const event = eventOf(room, message, member.name);
  if (event === undefined) return await control(room, connection, message);
  await room.record(event);
  return tell(room, event);
}

function isForDriver(message: InstructorMessage): boolean {
  return forDriver.has(message.type) || (message.type === 'hint' && message.learner === null);
}

/** Sends the effects of an event to everybody whom it concerns. */
function tell(room: Room, event: BoardEvent): void {
  if (event.type === 'hinted') sendHint(room, event);
  else if ('learner' in event) room.tell.about(event.learner);
  else room.tell.board();
  if (event.type === 'resolved') room.members.tellLearner(event.learner, { type: 'answered' });
}

/** Returns the event that a message leads to, if it only changes the board or a learner. */
function eventOf(room: Room, message: InstructorMessage, by: string): BoardEvent | undefined {
  switch (message.type) {
    case 'announce':
      return { type: 'announced', text: message.text };
    case 'lead':
      return { type: 'led', lead: message.lead };
    case 'poll': {
      const { question, options } = message;
      return { type: 'polled', poll: { id: room.newId(), question, options, isOpen: true } };
    }
    case 'end-poll':
      if (room.state.poll === null) return undefined;
      return { type: 'polled', poll: { ...room.state.poll, isOpen: false } };
    case 'timer': {
      const { seconds } = message;
      const endsAtMs = seconds === null ? null : room.ports.clock.nowMs() + seconds * 1_000;
      return { type: 'timed', endsAtMs };
    }
    case 'hint': {
      const { learner, text, command } = message;
      const hint = { id: room.newId(), text, command, isAccepted: null };
      return { type: 'hinted', learner, hint };
    }
    case 'claim':
      return { type: 'claimed', learner: message.learner, by };
    case 'resolve':
      return { type: 'resolved', learner: message.learner };
    default:
      return undefined;
  }
}

function sendHint(room: Room, { learner, hint }: ClassEvent & { readonly type: 'hinted' }): void {
  if (learner === null) {
    room.members.tell('learner', { type: 'hint', hint });
    for (const { id } of room.state.learners.all) room.tell.about(id);
  } else {
    room.members.tellLearner(learner, { type: 'hint', hint });
    room.tell.about(learner);
  }
}

/** Handles the messages that need more than one event. */
async function control(
  room: Room,
  connection: Connection,
  message: InstructorMessage,
): Promise<unknown> {
  const { screens } = room;
  switch (message.type) {
    case 'show':
      if (message.learner === null) {
        screens.endShow();
        return room.tell.board();
      }
      return screens.request({ learner: message.learner, consent: 'show', by: connection });
    case 'watch':
      return screens.request({ learner: message.learner, consent: 'watch', by: connection });
    case 'ask-keyboard':
      return screens.request({ learner: message.learner, consent: 'type', by: connection });
    case 'type':
      return screens.type(connection, message.learner, message.data);
    case 'unwatch':
      screens.unwatch(connection, message.learner);
      return room.tell.about(message.learner);
    case 'drive':
      return await drive(room, connection, message.seat);
    case 'settings':
      await room.record(message);
      room.tell.board();
      return room.tell.room();
    case 'lock':
      await room.record({ type: 'locked', isLocked: message.isLocked });
      room.tell.board();
      return room.tell.room();
    case 'rotate':
      await room.rotateCode();
      return room.tell.room();
    case 'purge':
      return await purge(room);
    case 'cluster':
      return await setCluster(room, message.isOpen);
    case 'broker':
      await room.ports.cluster.setBroker(message).catch(clusterFailed);
      return room.tell.room();
    default:
      return await handleWork(room, message);
  }
}

async function handleWork(room: Room, message: InstructorMessage): Promise<unknown> {
  switch (message.type) {
    case 'assign':
      return await room.inTurn(() => assign(room, message.assignment, message));
    case 'time-zone':
      return await room.inTurn(() => setTimeZone(room, message.name));
    case 'unassign':
      return await room.inTurn(() => unassign(room, message.assignment));
    case 'grade':
    case 'extend':
      return await room.inTurn(() => judge(room, message));
    case 'recheck':
      return await room.inTurn(() => storeRecheck(room, message));
    case 'read-hand-in':
      return await readHandIn(room, message);
    case 'import-hand-in':
      return await importHandIn(room, message);
    case 'back-up':
      return await room.inTurn(() => backUp(room));
    default:
      return await room.inTurn(() => changePeople(room, message));
  }
}

async function changePeople(room: Room, message: InstructorMessage): Promise<void> {
  switch (message.type) {
    case 'admit':
      return await admit(room, message.learner);
    case 'remove':
      return await remove(room, message.learner);
    case 'restore':
      return await restore(room, message.learner);
    case 'erase':
      return await dismiss(room, message.learner);
    case 'reset-code':
      return await resetCode(room, message.learner);
    case 'enrol':
      return await enrol(room, message.people);
    case 'rename':
      return await rename(room, message.learner, message.person);
    case 'merge':
      return await merge(room, message.learner, message.into);
    default:
  }
}

/** The class continues without the change. The instructor can try again. */
function clusterFailed(cause: unknown): never {
  throw new RejectedError('cluster-failed', { cause });
}

/** Erases all learners. Changes the code first, so that no learner joins meanwhile. */
async function purge(room: Room): Promise<void> {
  await room.rotateCode();
  for (const { id } of [...room.state.learners.all]) await dismiss(room, id);
  room.tell.room();
}

/** The driver hands over. Anybody else can take over only when the driver is gone, and an instructor from an assistant. */
async function drive(room: Room, connection: Connection, seat: string): Promise<void> {
  const { member } = connection;
  const { instructors, driver } = room.views.room;
  const isOnline = (each: string | null) => instructors.some((one) => one.seat === each);
  if (member.role !== 'instructor' || !isOnline(seat)) return;
  const isOutranked =
    !member.isAssistant && instructors.some((one) => one.seat === driver && one.isAssistant);
  if (driver !== member.seat && isOnline(driver) && !isOutranked) {
    throw new RejectedError('not-driver');
  }
  await room.record({ type: 'driver', seat });
  room.tell.room();
}

async function admit(room: Room, learner: string): Promise<void> {
  await room.record({ type: 'admitted', learner });
  // The browser enters again with its token.
  for (const connection of room.members.of(learner)) {
    room.members.change(connection);
    send(connection, { type: 'admitted' });
  }
  room.tell.about(learner);
}

export async function setCluster(room: Room, isOpen: boolean): Promise<void> {
  if (isOpen === room.state.hasCluster) return;
  await (isOpen ? room.cluster.open() : room.ports.cluster.close()).catch(clusterFailed);
  await room.record({ type: 'cluster', isOpen });
  room.tell.room();
  room.members.tell('learner', { type: 'cluster', isOpen });
}
