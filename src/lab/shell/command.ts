import type { ByteSink } from '../../base/program.ts';
import type { FileTable, ShellSource } from './runtime/open-file.ts';
import type { Task } from './runtime/task.ts';
import type { ChildProcess, ShellHost } from './shell-host.ts';

/** What a command of the shell (`ls`, `grep`) gets: the same as a process gets from its kernel. */
export interface CommandContext {
  /** As typed. */
  readonly name: string;
  /** Without the name. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly host: ShellHost;
  /** Reads and writes reject with KilledBySignal after a signal has killed the command. They wait while it is stopped. */
  readonly stdin: ShellSource;
  readonly stdout: ByteSink;
  readonly stderr: ByteSink;
  readonly task: Task;
  /** The descriptors themselves, for paths such as `/dev/fd/63` and for programs that get the terminal. */
  readonly files: FileTable;
  /** Waits for a program. The program gets the terminal and the signals of this command's job. */
  waitFor(child: ChildProcess): Promise<number>;
  /** Runs another command and returns its status, as `xargs` and `timeout` do. */
  run(argv: readonly string[], options?: RunOptions): Promise<number>;
  /** Returns the path of a command, as `which` does. */
  which(name: string): Promise<string | undefined>;
  /** Whether the name is a builtin, such as `cd`. */
  isBuiltin(name: string): boolean;
  /** Runs shell text in a new shell, as `bash -c` does. */
  runShell(shell: ShellInvocation, options?: RunOptions): Promise<number>;
}

export interface RunOptions {
  readonly stdin?: ShellSource;
  readonly stdout?: ByteSink;
  readonly stderr?: ByteSink;
  readonly env?: Readonly<Record<string, string>>;
  /** Signals to this task reach the command. */
  readonly task?: Task;
}

export interface ShellInvocation {
  readonly source: string;
  /** `$0`. */
  readonly name: string;
  readonly positional?: readonly string[];
  /** Arguments for `set`, such as `-e`. */
  readonly settings?: readonly string[];
  /** The text came with `-c`. */
  readonly isCommandString?: boolean;
}

/** Returns the exit status. */
export type Command = (ctx: CommandContext) => Promise<number>;
