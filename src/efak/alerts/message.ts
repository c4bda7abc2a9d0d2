import { stampOf } from '../programs/ke-home.ts';
import { type AlertRule, type AlertState, parseMessage } from './alert-rule.ts';
import { channels } from './channels.ts';
import { defaultTemplates, fillTemplate } from './template.ts';

/** What a receiver is told about one alert. */
export interface Notice {
  readonly state: AlertState | 'TEST';
  readonly atMs: number;
  readonly value: number;
  readonly message: string;
}

/** An alert that is this late says when it happened. */
const lateMs = 60_000;

/** Returns the JSON of a request, or the text of a mail. All fields except `{text}` are those of `first`. */
export function bodyOf(
  rule: AlertRule,
  [first, ...more]: readonly [Notice, ...Notice[]],
  nowMs: number,
): string {
  const { channel, template, kind, cluster, threshold } = rule;
  // With a pattern, only the message names the group or topic.
  const { target } = parseMessage(first.message) ?? rule;
  const text = [first, ...more]
    .map(({ message, atMs }) =>
      nowMs - atMs < lateMs ? message : `${message} at ${stampOf(atMs)}`,
    )
    .join('\n\n');
  if (channel === 'email') return text;
  return fillTemplate(template || defaultTemplates[channel], {
    ...{ text, state: first.state, rule: kind, cluster, target, time: stampOf(first.atMs) },
    ...{ value: String(Math.round(first.value)), limit: String(threshold) },
  });
}

/** True if alerts of two rules with the same address can share a message without losing a field. */
export function canShareMessage(a: AlertRule, b: AlertRule): boolean {
  const hasOnlyText =
    a.template === '' || (a.template.includes('{text}') && !/\{(?!text\})\w+\}/.test(a.template));
  return (
    channels[a.channel].canGroup &&
    hasOnlyText &&
    a.template === b.template &&
    a.secret === b.secret
  );
}

export function fitsChannel({ channel }: AlertRule, body: string): boolean {
  return new TextEncoder().encode(body).length <= channels[channel].bytesMax;
}
