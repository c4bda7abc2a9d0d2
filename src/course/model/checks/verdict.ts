/** The values for the placeholders of a finding, such as `{count}`. */
export type Values = Readonly<Record<string, string | number>>;

/** The result of a check. It has no words, so one check serves all languages. */
export interface Verdict {
  readonly outcome: 'pass' | 'fail' | 'wait';
  /** The name of a sentence under `findings` in the lesson's front matter. */
  readonly finding: string | undefined;
  readonly values: Values;
  /** How long *Check* retries after `wait`. */
  readonly waitMs?: number;
}

export function pass(finding?: string, values: Values = {}): Verdict {
  return { outcome: 'pass', finding, values };
}

export function fail(finding: string, values: Values = {}): Verdict {
  return { outcome: 'fail', finding, values };
}

/** Passes or fails with the same finding. */
export function passIf(isMet: boolean, finding: string, values: Values = {}): Verdict {
  return isMet ? pass(finding, values) : fail(finding, values);
}

/** Fails because the system is still settling. *Check* shows the finding, and retries for `waitMs`. */
export function wait(finding: string, values: Values = {}, waitMs = 15_000): Verdict {
  return { outcome: 'wait', finding, values, waitMs };
}

/** A read of the lab has failed in a way that decides the check. */
export class ReadError extends Error {
  override readonly name = 'ReadError';
  readonly verdict: Verdict;

  constructor(verdict: Verdict) {
    super(verdict.finding);
    this.verdict = verdict;
  }
}

/** Returns the verdict of a ReadError. Rethrows any other error. */
export function verdictOf(error: unknown): Verdict {
  if (error instanceof ReadError) return error.verdict;
  throw error;
}
