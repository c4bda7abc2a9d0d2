const escapeCharacter = '\u001b';

/**
 * What follows the escape character in sequences that draw a picture: colours (SGR, `m`), moves of the cursor (`A` to
 * `D`, `H`) and blanks (`X`, `K`). Numbers have up to 4 digits.
 */
const drawing = /\[(?:\d{0,4}[;:]){0,16}\d{0,4}[A-DHKXm]/y;
/** OSC, DCS, APC, PM and SOS with their text: titles, links, the clipboard, files. */
const withText = /[\]P_^X]\P{Cc}*/uy;
/** All other sequences (ECMA-48). */
const others = /\[[0-?]{0,100}[ -/]{0,10}[@-~]?|[ -/]{0,10}[0-~]?/y;
/** All control characters except those that end a line. */
const controls = /[^\P{Cc}\r\n]/gu;

/**
 * Returns the text of a terminal's screen with nothing but text, colours and moves of the cursor. The text comes from a
 * learner's browser and is drawn in an instructor's. Titles, links, the clipboard, and questions that a terminal answers
 * are all removed.
 */
export function cleanScreen(data: string): string {
  const [start = '', ...sequences] = data.split(escapeCharacter);
  const clean = sequences.map((sequence) => {
    const drawn = matchAtStart(drawing, sequence);
    if (drawn !== '')
      return escapeCharacter + drawn + withoutControls(sequence.slice(drawn.length));
    const other = matchAtStart(withText, sequence) || matchAtStart(others, sequence);
    return withoutControls(sequence.slice(other.length));
  });
  return withoutControls(start) + clean.join('');
}

function withoutControls(text: string): string {
  return text.replaceAll(controls, '');
}

function matchAtStart(pattern: RegExp, text: string): string {
  pattern.lastIndex = 0;
  return pattern.exec(text)?.[0] ?? '';
}
