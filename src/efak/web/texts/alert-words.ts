import { fill } from '../../../ui/translate.ts';
import { parseMessage } from '../../alerts/alert-rule.ts';
import type { Texts } from './efak-texts.ts';

/** Turns a stored message, which `messageOf` has written, into a sentence. */
export function alertWords(message: string, text: Texts, shown: (value: number) => string): string {
  const parts = parseMessage(message);
  if (parts === undefined) return message;
  const { kind, target, value, limit } = parts;
  const alert = fill(text[`alert-${kind}`], { target, value: shown(value) });
  return fill(text.alertWithLimit, { alert, limit: shown(limit) });
}
