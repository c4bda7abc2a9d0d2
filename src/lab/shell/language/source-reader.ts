import type { Cursor } from './cursor.ts';
import { literalWord, type Redirection, type ShellSyntaxError, type Word } from './syntax.ts';
import { readDocumentBody, readWord } from './word-reader.ts';

/** A here-document whose body comes after the next newline. */
interface PendingDocument {
  readonly delimiter: string;
  readonly isQuoted: boolean;
  readonly stripsTabs: boolean;
  readonly receive: (body: Word) => void;
}

const operators = /&>>?|&&|\|\||\|&|;;&|;;|;&|<<<|<<-|<<|<>|<&|>>|>\||>&|[|&;()]|[<>](?!\()/y;
const redirections = /(?:\{[A-Za-z_]\w*\}|\d*)(?:<<<|<<-|<<|<>|<&|>>|>\||>&|[<>](?!\())|&>>?/y;
const plainWord = /[^\s|&;()<>"'\\$`]+(?=[\s|&;()<>]|$)/y;

/** Reads the operators, reserved words, redirections and here-documents of the shell's language. */
export class SourceReader {
  readonly cursor: Cursor;
  readonly #documents: PendingDocument[] = [];
  /** The end of the text ends a here-document, as in a script. Otherwise it asks for more. */
  readonly #endsDocuments: boolean;

  constructor(cursor: Cursor, endsDocuments: boolean) {
    this.cursor = cursor;
    this.#endsDocuments = endsDocuments;
  }

  skipBlanks(): void {
    this.cursor.match(/(?:[ \t]|\\\n)+/y);
    this.cursor.match(/#[^\n]*/y);
  }

  /** Takes a newline, and the here-documents that follow it. The end of the text counts as one, too. */
  takeNewline(): boolean {
    this.skipBlanks();
    if (!this.cursor.isAtEnd && this.cursor.peek() !== '\n') return false;
    const isEnd = this.cursor.isAtEnd;
    this.cursor.take();
    for (const document of this.#documents.splice(0)) this.#readDocument(document);
    return !isEnd;
  }

  skipNewlines(): void {
    while (this.takeNewline());
  }

  /** Returns the operator that comes next, or ''. */
  operator(): string {
    this.skipBlanks();
    return this.cursor.look(operators) ?? '';
  }

  takeOperator(...texts: string[]): string | undefined {
    const operator = this.operator();
    if (!texts.includes(operator)) return undefined;
    return this.cursor.take(operator.length);
  }

  expectOperator(text: string): void {
    if (this.takeOperator(text) === undefined) throw this.unexpected();
  }

  /** Returns the word that comes next if it has no quotes and expansions, else ''. */
  reserved(): string {
    this.skipBlanks();
    return this.cursor.look(plainWord) ?? '';
  }

  takeReserved(...words: string[]): string | undefined {
    const word = this.reserved();
    return words.includes(word) ? this.cursor.take(word.length) : undefined;
  }

  expectReserved(word: string): void {
    if (this.takeReserved(word) === undefined) throw this.unexpected();
  }

  takeWord(): Word | undefined {
    this.skipBlanks();
    return readWord(this.cursor);
  }

  expectWord(): Word {
    const word = this.takeWord();
    if (word === undefined) throw this.unexpected();
    return word;
  }

  unexpected(): ShellSyntaxError {
    const { cursor } = this;
    const operator = this.operator();
    if (cursor.isAtEnd) return cursor.fail('syntax error: unexpected end of file', true);
    const word = operator || (cursor.peek() === '\n' ? 'newline' : undefined);
    const error = cursor.fail('');
    const text = word ?? readWord(cursor)?.text ?? cursor.peek();
    error.message = `syntax error near unexpected token \`${text}'`;
    return error;
  }

  takeRedirection(into: Redirection[]): boolean {
    this.skipBlanks();
    const written = this.cursor.match(redirections);
    if (written === undefined) return false;
    const [prefix = '', variable, digits] = /^(?:\{(\w+)\}|(\d*))/.exec(written) ?? [];
    const operator = written.slice(prefix.length);
    const descriptor = Number(digits || (operator.startsWith('<') ? 0 : 1));
    const target = this.expectWord();
    const place = { descriptor, ...(variable && { variable }) };
    into.push({ operator: operator.replace('<<-', '<<'), ...place, target });
    if (operator !== '<<' && operator !== '<<-') return true;
    const index = into.length - 1;
    this.#documents.push({
      delimiter: target.text.replace(/\\(.)|['"]/g, '$1'),
      isQuoted: /['"\\]/.test(target.text),
      stripsTabs: operator === '<<-',
      receive: (body) => {
        into[index] = { operator: '<<', ...place, target: body };
      },
    });
    return true;
  }

  #readDocument(document: PendingDocument): void {
    const { cursor } = this;
    const { delimiter, isQuoted } = document;
    let text = '';
    for (;;) {
      // Simplified: bash also prints a warning when a here-document ends with the file.
      if (cursor.isAtEnd && this.#endsDocuments) break;
      if (cursor.isAtEnd)
        throw cursor.fail(`here-document delimited by end-of-file (wanted \`${delimiter}')`, true);
      const raw = cursor.match(/[^\n]*/y) ?? '';
      cursor.take();
      const line = document.stripsTabs ? raw.replace(/^\t+/, '') : raw;
      if (line === delimiter) break;
      text += `${line}\n`;
    }
    document.receive(isQuoted ? literalWord(text, true) : readDocumentBody(cursor.fork(text)));
  }
}
