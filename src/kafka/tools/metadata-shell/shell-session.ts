import type { MetadataFolder } from './metadata-node.ts';
import { parseCommand } from './parse-command.ts';
import type { ShellState } from './shell-command.ts';
import { shellCommands } from './shell-commands.ts';

export interface ShellSessionOptions {
  readonly root: MetadataFolder;
  readonly isInteractive: boolean;
  readonly columns: number;
  readonly print: (line: string) => void;
}

/** The state of a metadata shell: its working directory and history. */
export class ShellSession implements ShellState {
  readonly root: MetadataFolder;
  readonly isInteractive: boolean;
  readonly columns: number;
  workingDirectory = '/';
  readonly #print: (line: string) => void;
  readonly #history: string[] = [];
  #hasExited = false;

  constructor({ root, isInteractive, columns, print }: ShellSessionOptions) {
    this.root = root;
    this.isInteractive = isInteractive;
    this.columns = columns;
    this.#print = print;
  }

  /** The commands that were typed, oldest first. */
  get history(): readonly string[] {
    return this.#history;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  exit(): void {
    this.#hasExited = true;
  }

  /** Prints a line. `line` has no newline at its end. */
  print(line: string): void {
    this.#print(line);
  }

  /**
   * Adds a line to the history, as JLine does. Lines that start with a space or repeat the previous
   * one are left out.
   */
  remember(line: string): void {
    const isKept =
      line.trim() !== '' && !line.startsWith(' ') && this.#history.at(-1) !== line.trim();
    if (isKept) this.#history.push(line.trim());
  }

  /** Runs a command, or prints why it is not valid. */
  run(words: readonly string[]): void {
    const available = shellCommands.filter((each) => this.isInteractive || !each.isInteractive);
    const parsed = parseCommand(available, words);
    if (parsed.kind === 'error') this.print(parsed.message);
    else if (parsed.kind === 'command') parsed.command.run({ session: this, args: parsed.args });
  }
}
