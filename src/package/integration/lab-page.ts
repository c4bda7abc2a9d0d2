import { setTimeout as pause } from 'node:timers/promises';

/** A lesson's page in any browser. */
export interface LabPage {
  evaluate(expression: string): Promise<unknown>;
}

/** A retry may repeat a whole lesson. */
const callMsMax = 600_000;

/** Calls a method of `window.lab`. */
export async function callLab<Result>(
  page: LabPage,
  method: string,
  ...args: readonly unknown[]
): Promise<Result> {
  const late = pause(callMsMax, undefined, { ref: false }).then(() =>
    Promise.reject(new Error(`lab.${method} took too long`)),
  );
  return (await Promise.race([
    page.evaluate(`lab.${method}(...${JSON.stringify(args)})`),
    late,
  ])) as Result;
}

/** Returns the problem that a proof has found, or the error that has ended it. */
export async function problemOf(proof: Promise<string | undefined>): Promise<string | undefined> {
  try {
    return await proof;
  } catch (error) {
    return (error as Error).message.split('\n')[0]?.replace(/^page\.evaluate: (Error: )?/, '');
  }
}
