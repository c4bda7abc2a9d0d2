import { expect, test } from 'vitest';
import { createMutants, mutantRows } from './testing/mutants.ts';
import { readVerdicts } from './testing/recordings.ts';
import { runTranslated } from './testing/run-translated.ts';

/** By javac's messages. */
const beginnersErrors = [
  /static context/,
  /missing return|lambda body is n|bad return type.*missing/,
  /not (have been )?initialized/,
  /assign a value to (static )?final|might (already have been|be) assigned/,
  /effectively final/,
  /cannot be converted|bad operand/,
  /unreported exception/,
];

test('a small change is refused if javac rejects it, and else has Java’s result', async () => {
  const verdictOf = readVerdicts('mutants');
  const rejected: { message: string; isRefused: boolean }[] = [];
  const accepted: typeof rejected = [];
  for (const java of await createMutants()) {
    const [inJava, here] = [verdictOf(java), await runTranslated(java, mutantRows)];
    const isRefused = here[0] === 'refused';
    (inJava[0] === 'rejected' ? rejected : accepted).push({ message: inJava[1]!, isRefused });
    if (inJava[0] !== 'rejected' && !isRefused) expect.soft(here, java).toEqual(inJava);
  }
  const refusedShare = (all: typeof rejected) =>
    all.filter(({ isRefused }) => isRefused).length / all.length;
  expect(rejected.length).toBeGreaterThanOrEqual(300);
  expect(refusedShare(rejected)).toBeGreaterThanOrEqual(0.95);
  expect(refusedShare(accepted)).toBeLessThanOrEqual(0.1);
  for (const error of beginnersErrors) {
    const ofKind = rejected.filter(({ message }) => error.test(message));
    expect.soft(ofKind.length, error.source).toBeGreaterThanOrEqual(20);
    expect.soft(refusedShare(ofKind), error.source).toBeGreaterThanOrEqual(0.95);
  }
}, 240_000);
