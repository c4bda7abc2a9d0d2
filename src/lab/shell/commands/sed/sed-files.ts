import { withErrorText } from '../../../../base/error-text.ts';
import type { CommandContext } from '../../command.ts';
import { type LineWriter, readLines } from '../../streams.ts';
import { type Output, openInput, openOutput, readInputText, report } from '../support/files.ts';

interface Line {
  readonly text: string;
  readonly file: string;
  readonly isTerminated: boolean;
}

/** The lines of several files as one input, and the files that a script reads and writes. */
export class SedFiles {
  status = 0;
  readonly #ctx: CommandContext;
  readonly #writer: LineWriter;
  readonly #lineEnd: '\n' | '\0';
  readonly #lines: AsyncGenerator<Line, void>;
  #current: Line | undefined;
  /** The last line was written without its newline. More output has to begin with one. */
  #owesNewline = false;
  /** A line that was read to find out whether there is one. */
  #ahead: IteratorResult<Line, void> | undefined;
  readonly #outputs = new Map<string, Output>();

  constructor(
    ctx: CommandContext,
    names: readonly string[],
    { writer, lineEnd }: { writer: LineWriter; lineEnd: '\n' | '\0' },
  ) {
    this.#ctx = ctx;
    this.#writer = writer;
    this.#lineEnd = lineEnd;
    this.#lines = this.#read(names.length === 0 ? ['-'] : names);
  }

  async *#read(names: readonly string[]): AsyncGenerator<Line, void> {
    for (const name of names) {
      const input = await openInput(this.#ctx, name).catch(
        withErrorText(async (text) => {
          const message = text === 'Is a directory' ? `couldn't read` : `can't read`;
          this.status = await report(this.#ctx, `${message} ${name}: ${text}`, 2);
          return undefined;
        }),
      );
      if (input === undefined) continue;
      try {
        let isTerminated = true;
        const lines = readLines(this.#writer.flushingBefore(input.source), this.#lineEnd, () => {
          isTerminated = false;
        });
        for await (const text of lines) yield { text, file: name, isTerminated };
      } finally {
        await input.close();
      }
    }
  }

  /** Returns the next line; undefined at the end. */
  async nextLine(): Promise<string | undefined> {
    await this.checkpoint();
    const next = this.#ahead ?? (await this.#lines.next());
    this.#ahead = undefined;
    this.#current = next.value ?? this.#current;
    return next.value?.text;
  }

  get fileName(): string {
    return this.#current?.file ?? '-';
  }

  /** Lets signals in. Returns undefined when it is not time yet. */
  checkpoint(): Promise<void> | undefined {
    return this.#ctx.task.isCheckpointDue ? this.#ctx.task.checkpoint() : undefined;
  }

  async isLastLine(): Promise<boolean> {
    this.#ahead ??= await this.#lines.next();
    return this.#ahead.done === true;
  }

  write(line: string, hasNewline = true): Promise<void> | undefined {
    const before = this.#owesNewline ? this.#lineEnd : '';
    this.#owesNewline = !hasNewline;
    return this.#writer.write(before + line + (hasNewline ? this.#lineEnd : ''));
  }

  /** Writes the pattern space, with a newline only if the input had one. */
  writePattern(pattern: string): Promise<void> | undefined {
    return this.write(pattern, this.#current?.isTerminated);
  }

  /** The pattern space now ends with text of the hold space, which counts as a whole line. */
  terminateLine(): void {
    this.#current &&= { ...this.#current, isTerminated: true };
  }

  /** An unreadable file counts as empty. */
  readFile(path: string): Promise<string> {
    return readInputText(this.#ctx, path).catch(withErrorText(() => ''));
  }

  async writeFile(path: string, line: string): Promise<void> {
    if (path === '/dev/stdout') await this.#writer.flush();
    const output = this.#outputs.get(path) ?? (await openOutput(this.#ctx, path));
    this.#outputs.set(path, output);
    await output.sink.write(`${line}\n`);
  }

  async finish(): Promise<void> {
    await this.#writer.flush();
    await this.#lines.return(undefined);
    for (const output of this.#outputs.values()) await output.close();
  }
}
