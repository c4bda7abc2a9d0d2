import { replaceEscapes } from '../../language/ansi-escapes.ts';
import { AwkError } from './awk-value.ts';

export interface AwkToken {
  readonly kind:
    | 'number'
    | 'string'
    | 'regex'
    | 'name'
    | 'keyword'
    | 'operator'
    | 'newline'
    | 'end';
  readonly text: string;
  readonly line: number;
  /** A parenthesis follows at once: the name of a function. */
  readonly isCall?: boolean;
}

const keywords =
  /^(BEGIN|END|func|function|if|else|while|for|do|break|continue|next|nextfile|exit|return|delete|in|getline|print|printf)$/;

/** In this order. A regular expression is one only where an operand may come. */
const patterns: readonly (readonly [AwkToken['kind'] | 'blank', RegExp])[] = [
  ['blank', /(?:[ \t\r]|\\\r?\n|#[^\n]*)+/y],
  ['newline', /\n/y],
  ['string', /"(?:[^"\\\n]|\\[\s\S])*"/y],
  ['regex', /\/(?:[^/\\[\n]|\\.|\[(?:\^?\]?)(?:[^\]\\\n]|\\.|\[:\w+:\])*\])*\//y],
  ['number', /0[xX][0-9a-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y],
  ['name', /[A-Za-z_]\w*/y],
  ['operator', /\*\*=|\*\*|\+\+|--|[-+*/%^=!<>]=|!~|&&|\|\||>>|[-+*/%^!<>=~?:,;(){}[\]$|]/y],
];

/** Splits an awk program into tokens. Throws AwkError. */
export function lexAwk(source: string): readonly AwkToken[] {
  const tokens: AwkToken[] = [];
  let [at, line] = [0, 1];
  while (at < source.length) {
    const mayBeRegex = regexMayStart(tokens.at(-1));
    const found = patterns.find(([kind, pattern]) => {
      pattern.lastIndex = at;
      return (kind !== 'regex' || mayBeRegex) && pattern.test(source);
    });
    if (found === undefined)
      throw new AwkError(`syntax error at source line ${line}: \`${source.charAt(at)}'`);
    const [kind, { lastIndex }] = found;
    const text = source.slice(at, lastIndex);
    at = lastIndex;
    if (kind === 'name' && keywords.test(text)) tokens.push({ kind: 'keyword', text, line });
    else if (kind === 'name') tokens.push({ kind, text, line, isCall: source.charAt(at) === '(' });
    else if (kind === 'string') tokens.push({ kind, text: unescapeAwk(text.slice(1, -1)), line });
    else if (kind === 'regex') tokens.push({ kind, text: text.slice(1, -1), line });
    else if (kind !== 'blank') tokens.push({ kind, text, line });
    line += text.split('\n').length - 1;
  }
  return [...tokens, { kind: 'end', text: '', line }];
}

function regexMayStart(last: AwkToken | undefined): boolean {
  if (last?.kind === 'operator') return !/^(\)|\]|\$|\+\+|--)$/.test(last.text);
  return last === undefined || last.kind === 'newline' || last.kind === 'keyword';
}

export function unescapeAwk(text: string): string {
  const joined = text.replace(/\\(\r?\n|[\s\S])/g, (all, code: string) => {
    if (code === '/') return code;
    return code.endsWith('\n') ? '' : all;
  });
  return replaceEscapes(joined, { hasQuotes: true }).text;
}

/** The tokens of a program, one after the other. */
export class AwkTokens {
  protected at = 0;
  readonly #tokens: readonly AwkToken[];

  constructor(tokens: readonly AwkToken[]) {
    this.#tokens = tokens;
  }

  protected peek(offset = 0): AwkToken {
    return this.#tokens[this.at + offset] ?? { kind: 'end', text: '', line: 0 };
  }

  protected next(): AwkToken {
    this.at++;
    return this.peek(-1);
  }

  protected is(...texts: string[]): boolean {
    const { kind, text } = this.peek();
    return (kind === 'operator' || kind === 'keyword') && texts.includes(text);
  }

  protected take(text: string): boolean {
    if (!this.is(text)) return false;
    this.at++;
    return true;
  }

  protected expect(text: string): void {
    if (!this.take(text)) throw this.fail();
  }

  protected skipNewlines(): void {
    while (this.peek().kind === 'newline') this.at++;
  }

  protected fail({ kind, text, line } = this.peek()): AwkError {
    const shown = kind === 'end' ? 'end of program' : `\`${text.replace('\n', '\\n')}'`;
    return new AwkError(`syntax error at source line ${line}: unexpected ${shown}`);
  }
}
