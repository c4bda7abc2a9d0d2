import { partLength } from '../work/work-limits.ts';
import type { ClientMessage } from './client-messages.ts';

/** Returns the texts to send for a message. A long request becomes several parts. */
export function framesOf(message: ClientMessage): readonly string[] {
  const whole = JSON.stringify(message);
  if (message.type !== 'request' || whole.length <= partLength) return [whole];
  const length = Math.ceil(whole.length / partLength);
  return Array.from({ length }, (_, at) =>
    JSON.stringify({
      type: at === length - 1 ? 'last-part' : 'part',
      text: whole.slice(at * partLength, (at + 1) * partLength),
    }),
  );
}
