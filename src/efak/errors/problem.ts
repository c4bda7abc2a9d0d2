import { fill } from '../../ui/translate.ts';
import { errorMessages } from './error-messages.ts';

export type ErrorCode = keyof typeof errorMessages;

/** What went wrong, in a form that the page can put into any language. */
export interface Problem {
  readonly code: ErrorCode;
  /** Fills the message's placeholders. `cause` is another problem, or a message of Kafka. */
  readonly values?: Readonly<Record<string, unknown>> & { readonly cause?: Problem | string };
}

/** Returns a problem in words. `translate` gets a cause that is a message of Kafka. */
export function messageOf(
  { code, values = {} }: Problem,
  messages: Readonly<Record<string, string>> = errorMessages,
  translate: (message: string) => string = String,
): string {
  const { cause = '' } = values;
  const words =
    typeof cause === 'string' ? translate(cause) : messageOf(cause, messages, translate);
  return fill(messages[code] ?? code, { ...values, cause: words });
}

/** An error that the API reports with its code. Its message is the English one. */
export class EfakError extends Error {
  readonly problem: Problem;

  constructor(code: ErrorCode, values: Problem['values'] = {}) {
    super(messageOf({ code, values }));
    this.problem = { code, values };
  }
}
