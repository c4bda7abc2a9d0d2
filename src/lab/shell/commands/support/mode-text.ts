import type { FileStat } from '../../../../base/file-system.ts';

/** `drwxr-xr-x`. */
export function modeText({ kind, mode }: FileStat): string {
  const isSet = (at: number) => (mode & (0o400 >> at)) !== 0;
  const letters = 'rwxrwxrwx'.replace(/./g, (letter, at: number) => (isSet(at) ? letter : '-'));
  const special = letters.replace(/(..)(.)/g, (all, first: string, last: string, at: number) => {
    const letter = at === 6 ? 't' : 's';
    return (mode & (0o4000 >> (at / 3))) === 0
      ? all
      : first + (last === 'x' ? letter : letter.toUpperCase());
  });
  return (kind === 'directory' ? 'd' : '-') + special;
}

const classes: Readonly<Record<string, number>> = { u: 0o100, g: 0o010, o: 0o001, a: 0o111 };
const bits: Readonly<Record<string, number>> = { r: 4, w: 2, x: 1 };

/** The mode that `u+x`, `go=r` or `755` make of another; undefined where the text is none. */
export function changeMode(text: string, before: number): number | undefined {
  if (/^[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8);
  let mode = before;
  for (const clause of text.split(',')) {
    const match = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause);
    if (match === null) return undefined;
    const [, who = '', operator, written = ''] = match;
    // X applies to folders and programs, which have an x already.
    const letters = written.replace('X', (before & 0o111) === 0 ? '' : 'x');
    const chosen = [...(who || 'a')].reduce((sum, letter) => sum | (classes[letter] ?? 0), 0);
    // One class has three bits, so that a product sets the same letters in each chosen class.
    const plain = chosen * [...letters].reduce((sum, letter) => sum | (bits[letter] ?? 0), 0);
    const ids = letters.includes('s') ? ((chosen & 0o100) << 5) | ((chosen & 0o010) << 7) : 0;
    const changed = plain | ids | (letters.includes('t') ? 0o1000 : 0);
    if (operator === '=') mode &= ~(chosen * 7);
    mode = operator === '-' ? mode & ~changed : mode | changed;
  }
  return mode;
}
