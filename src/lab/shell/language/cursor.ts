import { type Command, ShellSyntaxError } from './syntax.ts';

/** Text with deeper nesting is refused, before it overflows the stack. */
const nestingMax = 200;

/** Reads the commands of `$( )` up to and with `)`, or those of backticks up to the end of the text. */
export type BodyReader = (cursor: Cursor, terminator: ')' | '') => Command;

/** A place in the source. The readers of commands and words share it. */
export class Cursor {
  source: string;
  position = 0;
  readonly readBody: BodyReader;
  readonly #firstLine: number;
  #depth: number;

  constructor(source: string, readBody: BodyReader, firstLine = 1, depth = 0) {
    this.source = source;
    this.readBody = readBody;
    this.#firstLine = firstLine;
    this.#depth = depth;
  }

  get isAtEnd(): boolean {
    return this.source.length <= this.position;
  }

  get line(): number {
    return this.#firstLine + this.source.slice(0, this.position).split('\n').length - 1;
  }

  peek(offset = 0): string {
    return this.source.charAt(this.position + offset);
  }

  startsWith(text: string): boolean {
    return this.source.startsWith(text, this.position);
  }

  take(length = 1): string {
    const text = this.source.slice(this.position, this.position + length);
    this.position += length;
    return text;
  }

  /** Returns the text that `pattern` (sticky) matches here. */
  look(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position;
    return pattern.exec(this.source)?.[0];
  }

  /** As `look`, and takes the text. */
  match(pattern: RegExp): string | undefined {
    const found = this.look(pattern);
    this.position += found?.length ?? 0;
    return found;
  }

  /** Returns a cursor over other text that counts as nested in this place. */
  fork(source: string): Cursor {
    return new Cursor(source, this.readBody, this.line, this.#depth + 1);
  }

  /** Calls `read` one level deeper. Throws ShellSyntaxError for code that is nested too deeply. */
  nested<T>(read: () => T): T {
    if (nestingMax < ++this.#depth) throw this.fail('syntax error: nested too deeply');
    const result = read();
    this.#depth--;
    return result;
  }

  fail(message: string, isIncomplete = false): ShellSyntaxError {
    return new ShellSyntaxError(message, this.line, isIncomplete);
  }

  /** Takes a closing character. */
  close(delimiter: string): void {
    if (this.isAtEnd)
      throw this.fail(`unexpected EOF while looking for matching \`${delimiter}'`, true);
    if (this.take() !== delimiter)
      throw this.fail(`syntax error near unexpected token \`${this.peek(-1)}'`);
  }
}
