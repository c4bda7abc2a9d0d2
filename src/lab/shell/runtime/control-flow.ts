import { BrokenPipeError, statusOfSignal } from '../../../base/program.ts';
import { brokenPipeStatus } from './signals.ts';
import { KilledBySignal } from './task.ts';

/** `break n` or `continue n` on its way to its loop. */
export class LoopExit extends Error {
  override readonly name = 'LoopExit';
  readonly kind: 'break' | 'continue';
  readonly levels: number;
  constructor(kind: 'break' | 'continue', details: { levels: number; cause?: unknown }) {
    const { levels, ...options } = details;
    super(kind, options);
    this.kind = kind;
    this.levels = levels;
  }
}

/** `return` on its way to its function or sourced file. */
export class FunctionReturn extends Error {
  override readonly name = 'FunctionReturn';
  readonly status: number;
  constructor(status: number) {
    super('return');
    this.status = status;
  }
}

/** For `promise.catch`: returns the status of `return`. Throws other errors. */
export function statusOfReturn(error: unknown): number {
  if (error instanceof FunctionReturn) return error.status;
  throw error;
}

/** An expansion failed: the rest of the line does not run. */
export class LineAbort extends Error {
  override readonly name = 'LineAbort';
}

/** `exit`, `set -e` or a fatal error on its way to the end of the environment. */
export class ShellExit extends Error {
  override readonly name = 'ShellExit';
  readonly status: number;
  /** An error: it ends a script, but only the line of an interactive shell. */
  readonly isFailure: boolean;
  constructor(status: number, details: { isFailure?: boolean; cause?: unknown } = {}) {
    const { isFailure = false, ...options } = details;
    super('exit', options);
    this.status = status;
    this.isFailure = isFailure;
  }
}

/** Returns the status with which control flow ends an environment; undefined for other errors. */
export function statusOfControlFlow(error: unknown): number | undefined {
  if (error instanceof ShellExit || error instanceof FunctionReturn) return error.status;
  if (error instanceof KilledBySignal) return statusOfSignal(error.signal);
  if (error instanceof BrokenPipeError) return brokenPipeStatus;
  if (error instanceof LineAbort) return 1;
  return error instanceof LoopExit ? 0 : undefined;
}
