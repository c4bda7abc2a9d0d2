// `npm test` installs, builds, and runs the quick tests. `npm test -- unit chromium` runs the named
// suites, with `--slow` also their slow tests. `npm test -- ci` runs what CI adds, and
// `npm run test:all` everything. A failed suite does not stop the others. The last line has the
// totals. With `--no-skips`, a skipped test or suite is a failure. `--continue` leaves out the
// parts, files and lessons that have passed since the last run without it, unless their inputs have
// changed. `--shard K/N` runs one of N shares of about the same length.
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { buildIfNeeded, fail, installIfNeeded, readFlags, root } from './lib.mjs';
import { notePassed, openLedger, readLedger } from './test/ledger.mjs';
import { provideChromium } from './test/provide-chromium.mjs';
import { script } from './test/run-part.mjs';
import { planShard } from './test/shards.mjs';
import { partsFor, suiteList } from './test/suites.mjs';
import { collectTimes, recordedTimes } from './test/times.mjs';
import { isLeftOut, noteEnd } from './test/units.mjs';

const usage = `Usage: npm test -- [SUITE or PART…] [--slow] [--no-skips] [--continue] [--shard K/N]
${suiteList()}
CONTRIBUTING.md explains them.`;
const { values: flags, positionals: words } = readFlags(
  {
    allowPositionals: true,
    options: {
      'no-skips': { type: 'boolean' },
      slow: { type: 'boolean' },
      continue: { type: 'boolean' },
      shard: { type: 'string' },
      help: { type: 'boolean' },
    },
  },
  usage,
);
if (flags.help) {
  console.log(usage);
  process.exit(0);
}
const allowsSkips = !flags['no-skips'];
const named = orFail(() => partsFor(words, flags.slow === true));
const shard = orFail(chooseShard);
installIfNeeded();
const lacking = new Map();
if (process.platform !== 'linux') lacking.set('linux', 'Linux');
const chromiumAdvice = isNeeded('chromium') ? await provideChromium() : undefined;
if (chromiumAdvice !== undefined) lacking.set('chromium', 'Chromium');
buildIfNeeded(['programs', 'site'].filter(isNeeded));
if (isNeeded('jars') && !script('scripts/fetch-apache-kafka.ts').isOk) process.exit(1);
// After the builds, because they record which sources the tests depend on.
const ledger = join(root, '.cache', 'passed.txt');
openLedger(ledger, { root, keepsEntries: flags.continue === true });
const passedEarlier = named.filter(({ name }) => readLedger().includes(name));
if (shard !== undefined) {
  process.env.TEST_SHARD = join(root, '.cache', 'shard.json');
  writeFileSync(process.env.TEST_SHARD, JSON.stringify(shard));
}
const chosen = named.filter(
  (part) => !passedEarlier.includes(part) && !(part.isOneUnit && isLeftOut(part.name)),
);
const reportTimes = collectTimes(join(root, '.cache'), { isWhole: !shard && !flags.continue });
if (process.env.TEST_SEED) console.log(`TEST_SEED=${process.env.TEST_SEED}`);
const started = chosen.filter(({ inBackground }) => inBackground).map(startInBackground);
const results = chosen.filter(({ inBackground }) => !inBackground).map(runPart);
results.push(...(await Promise.all(started)));
reportTimes();
printSummary();
process.exit(results.every(({ isOk }) => isOk) ? 0 : 1);

/**
 * @template Result
 * @param {() => Result} choose
 */
function orFail(choose) {
  try {
    return choose();
  } catch (error) {
    return fail(error.message);
  }
}

function chooseShard() {
  if (flags.shard === undefined) return undefined;
  const times = recordedTimes();
  return planShard(flags.shard, Object.assign({}, ...named.map(({ name }) => times[name])));
}

/** A shard has run only some of a part's units. */
function notePart({ name, isOneUnit }, seconds, hasPassed) {
  if (isOneUnit) noteEnd(name, { seconds, hasPassed });
  else if (hasPassed && shard === undefined) notePassed(name);
}

/** Returns the name of something that a part needs and this machine lacks. */
function lackOf({ needs }) {
  return needs.map((need) => lacking.get(need)).find(Boolean);
}

function isNeeded(what) {
  return named.some((part) => part.needs.includes(what) && lackOf(part) === undefined);
}

function titleOf({ suite, name }) {
  return suite === name ? suite : `${suite} (${name})`;
}

function runPart(part) {
  const lack = lackOf(part);
  if (lack !== undefined) {
    const line = `${allowsSkips ? 'skip' : 'FAIL'} ${titleOf(part)}: needs ${lack}`;
    return { isOk: allowsSkips, passed: 0, skipped: 1, line };
  }
  console.log(`\n── ${titleOf(part)}`);
  const startedAtMs = performance.now();
  process.env.TEST_PART = part.name;
  const outcome = part.run();
  const isOk = outcome.isOk && (allowsSkips || !outcome.skipped);
  const seconds = Math.round((performance.now() - startedAtMs) / 1000);
  const line = `${isOk ? 'ok  ' : 'FAIL'} ${titleOf(part)}: ${seconds} s`;
  console.log(line);
  notePart(part, seconds, isOk && !outcome.skipped);
  return { ...outcome, isOk, line };
}

/** Runs a part's script in the time that the others leave idle, and prints its output last. */
function startInBackground(part) {
  return new Promise((resolve) => {
    const report = (error, stdout, stderr) => {
      const line = `${error === null ? 'ok  ' : 'FAIL'} ${titleOf(part)}: in the background`;
      console.log(`\n── ${titleOf(part)}\n${stdout}${stderr}${line}`);
      if (error === null) notePassed(part.name);
      resolve({ isOk: error === null, line });
    };
    const { pid } = execFile(process.execPath, [part.inBackground], { cwd: root }, report);
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_LOW);
  });
}

function printSummary() {
  const lines = results.map(({ line, failures = [] }) => [line, ...failures].join('\n     '));
  lines.unshift(...passedEarlier.map((part) => `ok   ${titleOf(part)}: in an earlier run`));
  console.log(`\n${lines.join('\n')}`);
  if (chromiumAdvice !== undefined) console.log(chromiumAdvice);
  const sum = (countOf) => results.reduce((total, result) => total + countOf(result), 0);
  // A suite that is a script, or that has failed outside its tests, counts as one test.
  const passed = sum((result) => result.passed ?? Number(result.isOk));
  const failed = sum((result) => result.failed || Number(!result.isOk));
  console.log(`${passed} passed, ${failed} failed, ${sum(({ skipped = 0 }) => skipped)} skipped`);
}
