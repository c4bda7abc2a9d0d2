import { SeededRandom } from '../base/host/virtual/seeded-random.ts';

/** The seed of the property tests and the kill tests. `TEST_SEED` chooses another. */
export const testSeed = Number(process.env['TEST_SEED'] || 1);
if (!Number.isSafeInteger(testSeed))
  throw new TypeError(`TEST_SEED must be a whole number, but is '${process.env['TEST_SEED']}'.`);

const random = new SeededRandom(testSeed);

/** Like `Math.random`, but the same sequence in each run. */
export function chance(): number {
  return random.uint32() / 2 ** 32;
}
