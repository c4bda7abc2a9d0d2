import { eastAsianWidth } from 'get-east-asian-width';

/** Returns the columns of a terminal that a character takes: 2 for wide ones and emoji, 0 for marks. */
export function characterWidth(character: string): number {
  const isMark = /^(?:\p{Mn}|\p{Me}|\p{Cf}|\p{Cc})$/u.test(character);
  return isMark ? 0 : eastAsianWidth(character.codePointAt(0) ?? 0);
}

/** Returns the columns of a text, apart from its escape sequences. */
export function textWidth(text: string): number {
  return [...stripEscapes(text)].reduce((width, letter) => width + characterWidth(letter), 0);
}

const escapeSequences =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one.
  /\u001b(?:\[[0-9;?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)|.)/g;

export function stripEscapes(text: string): string {
  return text.replace(escapeSequences, '');
}

export function padToWidth(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - textWidth(text)));
}
