import type { ArgparsePositional } from '../parsers/argparse-spec.ts';
import type { MetadataFolder } from './metadata-node.ts';

/** The part of the shell that a command can use. */
export interface ShellState {
  readonly root: MetadataFolder;
  /**
   * The terminal's width in characters. 0 without a terminal: `ls` then prints one name per line.
   */
  readonly columns: number;
  /** The commands that were typed, oldest first. */
  readonly history: readonly string[];
  workingDirectory: string;
  /** Prints a line. `line` has no newline at its end. */
  print(line: string): void;
  exit(): void;
}

export interface ShellCommandCall {
  readonly session: ShellState;
  readonly args: readonly string[];
}

/** A command of the metadata shell. */
export interface ShellCommand {
  readonly name: string;
  readonly description: string;
  /** True if the command exists only in the interactive shell. */
  readonly isInteractive: boolean;
  readonly argument?: ArgparsePositional;
  readonly run: (call: ShellCommandCall) => void;
}
