import type { InstructorMessage } from '../messages/client-messages.ts';
import type { LearnerView, RoomView, ServerMessage } from '../messages/server-messages.ts';

/** A teaching assistant leads, helps and marks. Every other message of instructors is refused. */
export const forAssistants: ReadonlySet<InstructorMessage['type']> = new Set([
  'announce',
  'lead',
  'poll',
  'end-poll',
  'timer',
  'show',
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

const withoutCode = (learner: LearnerView): LearnerView => ({ ...learner, personalCode: '' });
const withoutKeys = (room: RoomView): RoomView => ({ ...room, launchKeys: {} });

/** Removes the secrets with which an assistant could act as a learner or as an instructor. */
export function withoutSecrets(message: ServerMessage): ServerMessage {
  switch (message.type) {
    case 'teaching':
      return {
        ...message,
        room: withoutKeys(message.room),
        learners: message.learners.map(withoutCode),
        linkToken: message.assistantToken,
      };
    case 'room':
      return { ...message, room: withoutKeys(message.room) };
    case 'learner':
      return { ...message, learner: withoutCode(message.learner) };
    case 'learners':
      return { ...message, learners: message.learners.map(withoutCode) };
    default:
      return message;
  }
}
