import { replaceEscapes } from './ansi-escapes.ts';
import type { Cursor } from './cursor.ts';
import type { Parameter, ParameterOperator, Word, WordPart } from './syntax.ts';

const metacharacters = ' \t\n|&;()<>';

/** How far a run of text goes, and what quoting means in it. */
interface Region {
  /** Unquoted characters that end the region. */
  readonly stops: string;
  /** Inside double quotes: parts are quoted, and a single quote is a letter. */
  readonly isQuoted: boolean;
  /** A double quote is a letter, as in here-documents and arithmetic. */
  readonly hasLiteralQuotes?: boolean;
  /** The characters that a backslash escapes in a quoted region. */
  readonly escapable?: string;
  /** Parentheses nest, and stops inside them do not count. */
  readonly hasParentheses?: boolean;
}

/** Reads one word. Returns undefined where no word begins. */
export function readWord(cursor: Cursor): Word | undefined {
  const word = readRegion(cursor, { stops: metacharacters, isQuoted: false });
  return word.text === '' ? undefined : word;
}

/** Reads the right side of `=~` in `[[ ]]`: parentheses and bars belong to it. */
export function readRegexWord(cursor: Cursor): Word {
  return readRegion(cursor, { stops: ' \t\n', isQuoted: false, hasParentheses: true });
}

const literal = { isQuoted: true, hasLiteralQuotes: true, escapable: '$`\\\n' };

/** Reads the rest of the source as the body of a here-document whose delimiter was not quoted. */
export function readDocumentBody(cursor: Cursor): Word {
  return readRegion(cursor, { ...literal, stops: '' });
}

/** Reads arithmetic up to one of `stops` outside of parentheses, and leaves the stop. */
export function readArithmetic(cursor: Cursor, stops = ')'): Word {
  return readRegion(cursor, { ...literal, stops, hasParentheses: true });
}

/** Reads a part of `${…}` or `name[…]` up to one of `stops`, and leaves the stop. */
export function readOperand(cursor: Cursor, stops: string, isQuoted = false): Word {
  return readRegion(cursor, { stops, isQuoted, escapable: '$`"\\}/' });
}

function readRegion(cursor: Cursor, region: Region): Word {
  const start = cursor.position;
  const parts = new WordReader(cursor).read(region);
  return { parts, text: cursor.source.slice(start, cursor.position) };
}

class WordReader {
  readonly #cursor: Cursor;
  readonly #parts: WordPart[] = [];

  constructor(cursor: Cursor) {
    this.#cursor = cursor;
  }

  read(region: Region): WordPart[] {
    const cursor = this.#cursor;
    for (let parentheses = 0; !cursor.isAtEnd; ) {
      const character = cursor.peek();
      if (parentheses === 0 && region.stops.includes(character)) {
        if (region.stops === metacharacters && this.#special()) continue;
        break;
      }
      const isNesting = region.hasParentheses === true && /[()]/.test(character);
      if (isNesting) parentheses += character === '(' ? 1 : -1;
      this.#piece(character, region);
    }
    return this.#parts;
  }

  #piece(character: string, region: Region): void {
    if (character === '\\') this.#backslash(region);
    else if (character === '$') this.#dollar(region.isQuoted);
    else if (character === '`') this.#backticks(region.isQuoted);
    else if (character === '"' && region.hasLiteralQuotes !== true) this.#double();
    else if (character === "'" && !region.isQuoted) this.#single();
    else this.#literal(this.#cursor.take(), region.isQuoted);
  }

  #literal(text: string, isQuoted: boolean): void {
    const last = this.#parts.at(-1);
    const isSame = last?.kind === 'literal' && last.isQuoted === isQuoted;
    const part = { kind: 'literal', text: isSame ? last.text + text : text, isQuoted } as const;
    this.#parts.splice(this.#parts.length - Number(isSame), 1, part);
  }

  #backslash({ isQuoted, escapable = '$`"\\\n' }: Region): void {
    const next = this.#cursor.peek(1);
    const text = this.#cursor.take(2);
    const isKept = next === '' || (isQuoted && !escapable.includes(next));
    if (isKept) this.#literal(text, isQuoted);
    else if (next !== '\n') this.#literal(next, true);
  }

  #single(): void {
    const text = this.#cursor.match(/'[^']*/y) ?? '';
    this.#cursor.close("'");
    this.#literal(text.slice(1), true);
  }

  #double(): void {
    const cursor = this.#cursor;
    cursor.take();
    // Empty quotes make a field. `"$@"` without arguments makes none.
    cursor.match(/(?:\\\n)+/y);
    if (cursor.peek() === '"') this.#literal('', true);
    cursor.nested(() => this.read({ stops: '"', isQuoted: true }));
    cursor.close('"');
  }

  #dollar(isQuoted: boolean): void {
    const cursor = this.#cursor;
    cursor.take();
    const next = cursor.peek();
    if (next === '(') this.#parenthesized(isQuoted);
    else if (next === '{') {
      cursor.take();
      const parameter = cursor.nested(() => readParameter(cursor, isQuoted));
      this.#parts.push({ kind: 'parameter', parameter, isQuoted });
    } else if (next === "'" && !isQuoted) {
      const raw = cursor.match(/'(?:[^'\\]|\\[\s\S])*/y) ?? '';
      cursor.close("'");
      this.#literal(replaceEscapes(raw.slice(1), { hasQuotes: true }).text, true);
    } else if (next === '"' && !isQuoted) this.#double();
    else {
      const name = cursor.match(/[A-Za-z_]\w*|[0-9?$!#@*-]/y);
      if (name === undefined) this.#literal('$', isQuoted);
      else this.#parts.push({ kind: 'parameter', parameter: { name }, isQuoted });
    }
  }

  /** `$((…))` or `$(…)`. */
  #parenthesized(isQuoted: boolean): void {
    const cursor = this.#cursor;
    const start = cursor.position;
    if (cursor.startsWith('((')) {
      cursor.take(2);
      const expression = cursor.nested(() => readArithmetic(cursor));
      if (cursor.match(/\)\)/y) !== undefined) {
        this.#parts.push({ kind: 'arithmetic', expression, isQuoted });
        return;
      }
      if (cursor.isAtEnd) cursor.close(')');
    }
    cursor.position = start + 1;
    const body = cursor.nested(() => cursor.readBody(cursor, ')'));
    this.#parts.push({ kind: 'command', body, isQuoted });
  }

  #backticks(isQuoted: boolean): void {
    const cursor = this.#cursor;
    const raw = cursor.match(/`(?:[^`\\]|\\[\s\S])*/y) ?? '';
    cursor.close('`');
    const source = raw.slice(1).replace(isQuoted ? /\\([`\\$"])/g : /\\([`\\$])/g, '$1');
    const body = cursor.readBody(cursor.fork(source), '');
    this.#parts.push({ kind: 'command', body, isQuoted });
  }

  /** Reads `x=(…)` or `<(…)`, which begin with a character that would end a word. */
  #special(): boolean {
    const cursor = this.#cursor;
    const [first, second] = this.#parts;
    const isName = first?.kind === 'literal' && /^[A-Za-z_]\w*\+?=$/.test(first.text);
    if (cursor.peek() === '(' && second === undefined && isName && !first.isQuoted) {
      cursor.take();
      this.#parts.push({ kind: 'array', elements: cursor.nested(() => readElements(cursor)) });
      return true;
    }
    const direction = first === undefined ? cursor.match(/[<>]\(/y)?.charAt(0) : undefined;
    if (direction !== '<' && direction !== '>') return false;
    const body = cursor.nested(() => cursor.readBody(cursor, ')'));
    this.#parts.push({ kind: 'process', direction, body });
    return true;
  }
}

function readElements(cursor: Cursor): Word[] {
  const elements: Word[] = [];
  for (;;) {
    cursor.match(/(?:\s|\\\n|#[^\n]*(?=\n))*/y);
    const word = readWord(cursor);
    if (word === undefined) break;
    elements.push(word);
  }
  cursor.close(')');
  return elements;
}

const symbols = /:[-=?+]|##|%%|\/\/|\/#|\/%|\^\^|,,|[-=?+#%/:^,@]/y;

/** Reads `${…}` after its opening, up to and with the closing brace. */
function readParameter(cursor: Cursor, isQuoted: boolean): Parameter {
  const start = cursor.position;
  const isLength = cursor.match(/#(?=[A-Za-z_0-9@*?$!])/y) !== undefined;
  const isIndirect = !isLength && cursor.match(/!(?=[A-Za-z_])/y) !== undefined;
  const name = cursor.match(/[A-Za-z_]\w*|\d+|[?$!#@*-]/y);
  let subscript: Word | undefined;
  if (name !== undefined && cursor.match(/\[/y) !== undefined) {
    subscript = readOperand(cursor, ']');
    cursor.close(']');
  }
  const operator = isLength || name === undefined ? undefined : readOperator(cursor, isQuoted);
  if (name === undefined || (!cursor.isAtEnd && cursor.peek() !== '}')) {
    const end = cursor.source.indexOf('}', start);
    if (end === -1) cursor.position = cursor.source.length;
    else throw cursor.fail(`\${${cursor.source.slice(start, end + 1)}: bad substitution`);
  }
  cursor.close('}');
  return {
    name: name ?? '',
    isLength,
    isIndirect,
    ...(subscript && { subscript }),
    ...(operator && { operator }),
  };
}

function readOperator(cursor: Cursor, isQuoted: boolean): ParameterOperator | undefined {
  const symbol = cursor.match(symbols);
  if (symbol === undefined) return undefined;
  const isPattern = /^[#%/^,@]/.test(symbol);
  const separator =
    /^[/:]$/.test(symbol.charAt(0)) && !/[-=?+]/.test(symbol) ? symbol.charAt(0) : '';
  const operand = readOperand(cursor, `${separator}}`, isQuoted && !isPattern);
  if (separator === '' || cursor.peek() !== separator) return { symbol, operand };
  cursor.take();
  return { symbol, operand, second: readOperand(cursor, '}', isQuoted) };
}
