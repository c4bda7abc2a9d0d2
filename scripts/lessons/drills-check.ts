// `npm run drills:check`: proves two seeds of each drill in virtual time.
// `-- quota retention` takes these faults, `-- 4711` takes a seed, and `-- --from 5000` looks for other seeds.
import { parseArgs } from 'node:util';
import { faultIdOf, faultIds, findSeed, parseSeed } from '../../src/course/drills/seed.ts';
import { proveRepair, proveShortcut } from '../../src/course/drills/testing/prove-drill.ts';
import { onAllCores, serveJobs } from '../all-cores.ts';

interface Outcome {
  readonly seed: number;
  readonly problems: readonly string[];
}

const { values, positionals } = parseArgs({
  options: { from: { type: 'string', default: '1' } },
  allowPositionals: true,
});

function refuse(word: string): never {
  console.error(`${word} is not a seed or a fault. The faults are ${faultIds.join(', ')}.`);
  process.exit(2);
}

function seedsOf(word: string): readonly number[] {
  const fault = faultIds.find((id) => id === word);
  if (fault === undefined) return [parseSeed(word) ?? refuse(word)];
  const first = findSeed([fault], parseSeed(values.from) ?? refuse(values.from));
  return [first, findSeed([fault], first + 1)];
}

async function proveSeed(seed: number): Promise<Outcome> {
  const problems: string[] = [];
  for (const prove of [proveRepair, proveShortcut])
    await prove(seed).catch((error: Error) => problems.push(error.message));
  return { seed, problems };
}

async function main(): Promise<void> {
  const seeds = (positionals.length === 0 ? faultIds : positionals).flatMap(seedsOf);
  let passed = 0;
  await onAllCores<Outcome>(import.meta.filename, seeds.values(), ({ seed, problems }) => {
    console.log(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${faultIdOf(seed)}, seed ${seed}`);
    for (const problem of problems) console.log(problem.replaceAll(/^/gm, '     '));
    if (problems.length === 0) passed += 1;
  });
  console.log(`${passed} passed, ${seeds.length - passed} failed`);
  process.exitCode = passed === seeds.length ? 0 : 1;
}

if (process.send === undefined) await main();
else serveJobs(proveSeed);
