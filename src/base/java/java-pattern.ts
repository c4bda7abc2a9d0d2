import { JavaError } from './java-error.ts';

/**
 * Compiles a regular expression as java.util.regex.Pattern does, for example `(?i)orders.*` or
 * `\Qa.b\E`. Throws JavaError with Java's message if Java rejects the expression.
 * Simplified: atomic groups and flags in the middle of an expression are rejected, with our own message.
 */
export function javaPattern(source: string, { matchesWhole = false } = {}): RegExp {
  const { text, flags } = new Translation(source).run();
  try {
    return new RegExp(matchesWhole ? `^(?:${text})$` : text, `u${flags}`);
  } catch (error) {
    throw unsupported(source, error);
  }
}

/** Splits as Java's `String.split` does: without the text of groups, and without empty parts at the end. */
export function javaSplit(text: string, delimiter: string): string[] {
  const pattern = javaPattern(delimiter);
  // JavaScript inserts one part for each group. The empty alternative always matches, which counts them.
  const stride = new RegExp(`${pattern.source}|`, pattern.flags).exec('')?.length ?? 1;
  const parts = text.split(pattern).filter((_, at) => at % stride === 0);
  while (parts.length > 1 && parts.at(-1) === '') parts.pop();
  return parts;
}

function unsupported(source: string, cause?: unknown): JavaError {
  const message = `This lab cannot read the regular expression ${source}, though Java may. Try a simpler one.`;
  return new JavaError('java.util.regex.PatternSyntaxException', message, { cause });
}

/** Java's POSIX classes. They contain only ASCII characters. */
const asciiClasses: Readonly<Record<string, string>> = {
  Lower: 'a-z',
  Upper: 'A-Z',
  ASCII: '\\x00-\\x7F',
  Alpha: 'a-zA-Z',
  Digit: '0-9',
  Alnum: 'a-zA-Z0-9',
  Punct: '!-\\/:-@\\[-`\\{-~',
  Graph: '!-~',
  Print: ' -~',
  Blank: ' \\t',
  Cntrl: '\\x00-\\x1F\\x7F',
  XDigit: '0-9a-fA-F',
  Space: '\\t-\\r ',
};

/** Escapes that mean something else in JavaScript or do not exist there. */
const escapes: Readonly<Record<string, string>> = {
  a: '\\x07',
  e: '\\x1B',
  h: '[ \\t\\xA0\\u1680\\u2000-\\u200A\\u202F\\u205F\\u3000]',
  s: '[\\t-\\r ]',
  S: '[^\\t-\\r ]',
  v: '[\\n-\\r\\x85\\u2028\\u2029]',
  // Since Java 19, these are the characters of `\w`, and combining marks.
  ...boundariesOf('\\w\\p{Mn}'),
  A: '^',
  z: '$',
  Z: '(?=\\n?$)',
  R: '(?:\\r\\n|[\\n-\\r\\x85\\u2028\\u2029])',
};

const unicodeWord = '\\p{Alphabetic}\\p{M}\\p{Nd}\\p{Pc}\\p{Join_Control}';

/** What `(?U)` changes. */
const unicodeEscapes: Readonly<Record<string, string>> = {
  w: `[${unicodeWord}]`,
  W: `[^${unicodeWord}]`,
  d: '\\p{Nd}',
  D: '\\P{Nd}',
  s: '\\p{White_Space}',
  S: '\\P{White_Space}',
  ...boundariesOf(unicodeWord),
};
const unicodeClasses: Readonly<Record<string, string>> = {
  Lower: '\\p{Lowercase}',
  Upper: '\\p{Uppercase}',
  ASCII: '\\p{ASCII}',
  Alpha: '\\p{Alphabetic}',
  Digit: '\\p{Nd}',
  Alnum: '\\p{Alphabetic}\\p{Nd}',
  Punct: '\\p{P}',
  Graph: '\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Cf}\\p{Co}',
  Print: '\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Cf}\\p{Co}\\p{Zs}',
  Blank: '\\p{Zs}\\t',
  Cntrl: '\\p{Cc}',
  XDigit: '\\p{Nd}\\p{Hex_Digit}',
  Space: '\\p{White_Space}',
};

function boundariesOf(word: string): { b: string; B: string } {
  const boundary = `(?<=[${word}])(?![${word}])|(?<![${word}])(?=[${word}])`;
  return { b: `(?:${boundary})`, B: `(?!${boundary})` };
}

/** Translates the signs that depend on where a line ends. Java's `$` also matches before a last line end. */
function lineSign(sign: string, flags: string): string {
  const [ends, pair] = flags.includes('d')
    ? ['\\n', '']
    : ['\\n\\r\\x85\\u2028\\u2029', '|\\r\\n$'];
  if (sign === '.') return flags.includes('s') ? '[^]' : `[^${ends}]`;
  if (!flags.includes('m')) return sign === '$' ? `(?=[${ends}]?$${pair})` : sign;
  const outsidePair = pair && '(?!(?<=\\r)\\n)';
  return outsidePair + (sign === '$' ? `(?![^${ends}])` : `(?<![^${ends}])(?!$)`);
}

class Translation {
  readonly #source: string;
  #at = 0;
  #text = '';
  #flags = '';
  /** With `(?x)`, white space and comments are not part of the expression. */
  #hasComments = false;
  /** Where the open groups and the last complete part start in the text. */
  readonly #openGroups: number[] = [];
  #atomStart = 0;
  /** The names of Java's capturing groups. Our own groups would shift their numbers. */
  readonly #groupNames: string[] = [];

  constructor(source: string) {
    this.#source = source;
  }

  run(): { text: string; flags: string } {
    this.#readFlags();
    // True where a quantifier has nothing to repeat: at the start, after `(` or `|`, and after
    // another quantifier.
    let isDangling = true;
    for (this.#skipComments(); this.#at < this.#source.length; this.#skipComments()) {
      const character = this.#source[this.#at] ?? '';
      if ('*+?'.includes(character) || character === '{') {
        if (isDangling && character !== '{') {
          this.#fail(`Dangling meta character '${character}'`, this.#at);
        }
        if (isDangling) this.#fail('Illegal repetition', this.#at + 1);
        this.#readQuantifier(character);
        isDangling = true;
      } else {
        isDangling = this.#readAtom(character);
      }
    }
    if (this.#openGroups.length > 0) this.#fail('Unclosed group', this.#source.length);
    return { text: this.#text, flags: this.#flags.includes('i') ? 'i' : '' };
  }

  /** Flags such as `(?i)` at the start apply to the whole expression. */
  #readFlags(): void {
    const match = /^\(\?([a-zA-Z]+)\)/.exec(this.#source.slice(this.#at));
    if (match === null) return;
    const [whole, flags = ''] = match;
    const unknown = [...flags].findIndex((flag) => !'idmsuxU'.includes(flag));
    if (unknown >= 0) this.#fail('Unknown inline modifier', this.#at + 2 + unknown);
    this.#flags += flags;
    this.#hasComments ||= flags.includes('x');
    this.#at += whole.length;
    this.#readFlags();
  }

  #skipComments(): void {
    if (!this.#hasComments) return;
    this.#at += /^(?:[\t-\r ]|#.*)*/.exec(this.#source.slice(this.#at))?.[0].length ?? 0;
  }

  #readQuantifier(character: string): void {
    if (character === '{') {
      const rest = this.#source.slice(this.#at);
      const match = /^\{(\d+)(?:,(\d*))?\}/.exec(rest);
      if (match === null) {
        const digits = /^\{\d+/.exec(rest)?.[0].length;
        if (digits === undefined) this.#fail('Illegal repetition', this.#at + 1);
        this.#fail('Unclosed counted closure', this.#at + digits);
      }
      const [whole, least, most = ''] = match;
      this.#at += whole.length;
      if (most !== '' && Number(most) < Number(least)) {
        this.#fail('Illegal repetition range', this.#at - 1);
      }
      this.#text += whole;
    } else {
      this.#at += 1;
      this.#text += character;
    }
    const suffix = this.#source[this.#at];
    if (suffix !== '?' && suffix !== '+') return;
    this.#at += 1;
    if (suffix === '?') this.#text += suffix;
    else this.#makePossessive();
  }

  /** JavaScript has no possessive quantifiers. A lookahead has the same effect, because it never backtracks. */
  #makePossessive(): void {
    const name = `_possessive${this.#at}`;
    const repeated = this.#text.slice(this.#atomStart);
    this.#text = `${this.#text.slice(0, this.#atomStart)}(?=(?<${name}>${repeated}))\\k<${name}>`;
  }

  /** Returns the opening of a group, with a name if it captures. */
  #named(opening: string): string {
    const name = opening === '(' ? `_group${this.#at}` : /<(\w+)>/.exec(opening)?.[1];
    if (name === undefined) return opening;
    this.#groupNames.push(name);
    return `(?<${name}>`;
  }

  /** Copies one part of the expression. Returns true if a quantifier may not follow. */
  #readAtom(character: string): boolean {
    this.#atomStart = this.#text.length;
    switch (character) {
      case '\\':
        this.#text += this.#readEscape();
        return false;
      case '[':
        this.#text += this.#readClass();
        return false;
      case '(': {
        const opening = /^\((?:\?(?:[:=!]|<[=!]|<[a-zA-Z]\w*>))?/.exec(
          this.#source.slice(this.#at),
        );
        const text = opening?.[0] ?? '(';
        if (text === '(' && this.#source[this.#at + 1] === '?') throw unsupported(this.#source);
        this.#openGroups.push(this.#atomStart);
        this.#at += text.length;
        this.#text += this.#named(text);
        return true;
      }
      case ')':
        this.#atomStart =
          this.#openGroups.pop() ?? this.#fail("Unmatched closing ')'", this.#at - 1);
        break;
      default:
    }
    this.#at += 1;
    if ('.^$'.includes(character)) this.#text += lineSign(character, this.#flags);
    else this.#text += ']}/'.includes(character) ? `\\${character}` : character;
    return character === '|';
  }

  /** Reads an escape, inside or outside a character class. */
  #readEscape(): string {
    const next = this.#source[this.#at + 1];
    if (next === undefined) this.#fail('Unexpected internal error', this.#source.length);
    if (next === 'Q') return this.#readQuoted();
    if (next === 'p' || next === 'P') return this.#readProperty(next);
    const match = /^\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|k<\w+>|\d+|[\s\S])/u.exec(
      this.#source.slice(this.#at),
    );
    const text = match?.[0] ?? `\\${next}`;
    if (text === '\\x' || text === '\\u') {
      this.#fail('Illegal hexadecimal escape sequence', this.#at + 2);
    }
    const known = (this.#flags.includes('U') && unicodeEscapes[next]) || escapes[next];
    const isLetter = /^[a-zA-Z]$/.test(next);
    if (isLetter && known === undefined && !'bBdDfknrtuvwWx'.includes(next)) {
      this.#fail('Illegal/unsupported escape sequence', this.#at + 1);
    }
    this.#at += text.length;
    if (known !== undefined) return known;
    const group = this.#groupNames[Number(text.slice(1)) - 1];
    if (group !== undefined) return `\\k<${group}>`;
    return isLetter || /\d/.test(next) ? text : quoted(next);
  }

  /** Reads `\Q…\E`. Everything in between is literal text. */
  #readQuoted(): string {
    const from = this.#at + 2;
    const end = this.#source.indexOf('\\E', from);
    const to = end < 0 ? this.#source.length : end;
    this.#at = end < 0 ? to : to + 2;
    return [...this.#source.slice(from, to)].map(quoted).join('');
  }

  #readProperty(letter: 'p' | 'P'): string {
    const match = /^\\[pP](?:\{([^}]*)\}|(\w))/.exec(this.#source.slice(this.#at));
    if (match === null) this.#fail('Unclosed character family', this.#source.length - 1);
    const [whole, long, short] = match;
    const name = long ?? short ?? '';
    this.#at += whole.length;
    const bare = name.replace(/^Is/, '');
    const posix = (bare !== name || this.#flags.includes('U') ? unicodeClasses : asciiClasses)[
      bare
    ];
    if (posix !== undefined) return `[${letter === 'P' ? '^' : ''}${posix}]`;
    for (const property of [bare, `Script=${bare}`]) {
      try {
        new RegExp(`\\p{${property}}`, 'u');
        return `\\${letter}{${property}}`;
      } catch {
        // No such property. Try the next one.
      }
    }
    return this.#fail(`Unknown character property name {${name}}`, this.#at - 1);
  }

  /** Reads `[…]`, including nested classes and intersections with `&&`. */
  #readClass(): string {
    this.#at += 1;
    const isNegated = this.#source[this.#at] === '^';
    if (isNegated) this.#at += 1;
    const parts: string[][] = [[]];
    for (let isFirst = true; ; isFirst = false) {
      this.#skipComments();
      const character = this.#source[this.#at];
      if (character === undefined) {
        this.#fail('Unclosed character class', this.#source.length - 1);
      }
      if (character === ']' && !isFirst) break;
      if (this.#source.startsWith('&&', this.#at)) {
        this.#at += 2;
        parts.push([]);
      } else {
        const member = this.#readMember(character);
        parts.at(-1)?.push(/^[[(]/.test(member) ? member : `[${member}]`);
      }
    }
    this.#at += 1;
    return intersection(parts, isNegated);
  }

  #readMember(character: string): string {
    if (character === '[') return this.#readClass();
    const first = this.#readClassCharacter(character);
    // In `[\w-.]`, the hyphen stands for itself.
    if (/^(\[|\\[wWdDpP])/.test(first)) return first;
    const last = this.#source[this.#at + 1];
    if (this.#source[this.#at] !== '-' || last === undefined || ']['.includes(last)) return first;
    this.#at += 1;
    const second = this.#readClassCharacter(last);
    if (first.length === 1 && second.length === 1 && second < first) {
      this.#fail('Illegal character range', this.#at - 1);
    }
    return `${first}-${second}`;
  }

  #readClassCharacter(character: string): string {
    if (character === '\\') return this.#readEscape();
    this.#at += 1;
    return quoted(character);
  }

  #fail(description: string, index: number): never {
    const pointer = index < this.#source.length ? `\n${' '.repeat(Math.max(0, index))}^` : '';
    throw new JavaError(
      'java.util.regex.PatternSyntaxException',
      `${description} near index ${index}\n${this.#source}${pointer}`,
    );
  }
}

/** Matches what a member of each part matches. Only a plain class needs no lookaheads, because Chrome 109 lacks the flag `v`. */
function intersection(parts: readonly (readonly string[])[], isNegated: boolean): string {
  const contents = parts.flat().map((member) => /^\[(?!\^)([^\]]+)]$/.exec(member)?.[1]);
  if (parts.length === 1 && !contents.includes(undefined))
    return `[${isNegated ? '^' : ''}${contents.join('')}]`;
  const isInAll = parts.map((members) => `(?=${members.join('|')})`).join('');
  return `(?:${isNegated ? `(?!${isInAll})` : isInAll}[^])`;
}

/** Escapes a literal character for use inside or outside a character class. */
function quoted(character: string): string {
  return /[\w\s]|[^\0-\x7f]/.test(character) ? character : `\\x${hex(character)}`;
}

function hex(character: string): string {
  return character.charCodeAt(0).toString(16).padStart(2, '0');
}
