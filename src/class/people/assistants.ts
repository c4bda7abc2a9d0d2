import type { ClassOverview, LearnerView, ServerMessage } from '../messages/server-messages.ts';

const withoutCode = (learner: LearnerView): LearnerView => ({ ...learner, personalCode: '' });
const withoutKeys = (overview: ClassOverview): ClassOverview => ({ ...overview, launchKeys: {} });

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
