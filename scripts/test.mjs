// `npm test` installs, builds, and runs the quick suites. `npm test -- unit e2e` runs the named ones,
// `npm test -- ci` those that CI adds, and `npm run test:all` every suite. A failed suite does not
// stop the others. The last line has the totals. With `--no-skips`, a skipped test fails its suite.
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { basename, join, relative } from 'node:path';
import {
  buildSandboxesIfNeeded,
  buildSiteIfNeeded,
  bundledNode,
  fail,
  installIfNeeded,
  root,
} from './lib.mjs';

/** @typedef {{ isOk: boolean, passed?: number, failed?: number, skipped?: number, failures?: string[] }} Outcome */

const lessonsCheck = 'scripts/lessons/lessons-check.mjs';

/** Each suite, after what it needs: the built `programs`, the `site`, `chromium`, Apache Kafka's `jars`. */
const suites = {
  check: { needs: ['programs'], run: () => script('scripts/check.mjs') },
  unit: { needs: [], run: () => vitest('unit') },
  clients: { needs: ['programs'], run: () => vitest('clients') },
  e2e: inChromium(() => vitest('e2e')),
  solutions: inChromium(() => script(lessonsCheck, '--jobs=4', '--no-ways', '/en/')),
  journeys: inChromium(() => vitest('journeys')),
  // They run in virtual time, so they can wait for the CPU as long as it takes.
  drills: { needs: [], inBackground: 'scripts/lessons/drills-check.ts' },
  platform: {
    needs: ['programs', 'site'],
    run: () => script('src/package/testing/platform/platform-check.ts'),
  },
  interop: withJars(() => vitest('interop', 'interop-alone')),
  install: inChromium(() => vitest('install')),
  comparisons: withJars(() => vitest('comparisons')),
  frameworks: withJars(() => vitest('frameworks')),
  'long-journeys': inChromium(() => vitest('long-journeys')),
  kills: withJars(() => vitest('kills')),
  'java-bridge': {
    needs: ['programs', 'site', 'chromium', 'jars'],
    run: () => vitest('java-bridge'),
  },
  lessons: inChromium(() => script(lessonsCheck, '--jobs=3')),
  commands: inChromium(() => script(lessonsCheck, '--jobs=2', '--text')),
  'git-install': inChromium(() => vitest('git-install')),
  embedding: inChromium(() => vitest('embedding')),
  container: inChromium(lessonsInContainer),
  browsers: inChromium(firstLessonEverywhere),
};
const quick = ['check', 'unit', 'clients', 'e2e'];
const groups = {
  ci: ['solutions', 'journeys', 'drills', 'platform', 'interop', 'install'],
  // `lessons` includes the solutions.
  all: Object.keys(suites).filter((name) => name !== 'solutions'),
};

const words = process.argv.slice(2).filter((word) => word !== '--no-skips');
const names = words.length === 0 ? quick : words.flatMap((word) => groups[word] ?? word);
const unknown = names.find((name) => !Object.hasOwn(suites, name));
if (unknown !== undefined)
  fail(`There is no suite '${unknown}', only ${Object.keys({ ...suites, ...groups }).join(', ')}.`);

installIfNeeded();
const chromiumAdvice = names.some((name) => needs(name, 'chromium')) ? whyNoChromium() : undefined;
const canRun = (name) => chromiumAdvice === undefined || !needs(name, 'chromium');
const isNeeded = (what) => names.some((name) => canRun(name) && needs(name, what));
if (isNeeded('programs')) buildSandboxesIfNeeded();
if (isNeeded('site')) buildSiteIfNeeded();
if (isNeeded('jars') && !script('scripts/fetch-apache-kafka.ts').isOk) process.exit(1);
if (process.env.TEST_SEED) console.log(`TEST_SEED=${process.env.TEST_SEED}`);
const chosen = [...new Set(names)];
const started = chosen.filter((name) => suites[name].inBackground).map(startInBackground);
const results = chosen.filter((name) => !suites[name].inBackground).map(runSuite);
results.push(...(await Promise.all(started)));
printSummary();
process.exit(results.every(({ isOk }) => isOk) ? 0 : 1);

function needs(name, what) {
  return suites[name].needs.includes(what);
}

function inChromium(run) {
  return { needs: ['programs', 'site', 'chromium'], run };
}

function withJars(run) {
  return { needs: ['programs', 'jars'], run };
}

function whyNoChromium() {
  const options = { cwd: root, encoding: 'utf8' };
  const { status, stderr } = spawnSync(bundledNode(), ['scripts/require-chromium.ts'], options);
  return status === 0 ? undefined : stderr.trim();
}

function runSuite(name) {
  if (!canRun(name)) return { isOk: false, line: `FAIL ${name}: needs Chromium` };
  console.log(`\n── ${name}`);
  const startedAtMs = performance.now();
  const outcome = suites[name].run();
  const seconds = Math.round((performance.now() - startedAtMs) / 1000);
  const line = `${outcome.isOk ? 'ok  ' : 'FAIL'} ${name}: ${seconds} s`;
  console.log(line);
  return { ...outcome, line };
}

/** Runs a suite's script in the time that the other suites leave idle, and prints its output last. */
function startInBackground(name) {
  return new Promise((resolve) => {
    const report = (error, stdout, stderr) => {
      const line = `${error === null ? 'ok  ' : 'FAIL'} ${name}: in the background`;
      console.log(`\n── ${name}\n${stdout}${stderr}${line}`);
      resolve({ isOk: error === null, line });
    };
    const { pid } = execFile(bundledNode(), [suites[name].inBackground], { cwd: root }, report);
    setPriority(pid, constants.priority.PRIORITY_LOW);
  });
}

/** @returns {Outcome} */
function script(...args) {
  const { status, signal } = spawnSync(bundledNode(), args, { cwd: root, stdio: 'inherit' });
  if (signal === 'SIGINT') process.exit(130);
  return { isOk: status === 0 };
}

/** @returns {Outcome} */
function firstLessonEverywhere() {
  const outcomes = ['--plain-http', '--webkit', '--firefox', '--webcontainer'].map((place) =>
    script(lessonsCheck, '--no-ways', place, '/zh/00-start/01-first-message/'),
  );
  return { isOk: outcomes.every(({ isOk }) => isOk) };
}

/** @returns {Outcome} */
function lessonsInContainer() {
  const outcomes = ['01-first-message', '02-wordcount-dsl', '03-kraft/02-three-nodes'].map((id) =>
    script(lessonsCheck, '--no-ways', '--webcontainer', '/en/', id),
  );
  return { isOk: outcomes.every(({ isOk }) => isOk) };
}

/** @returns {Outcome} */
function vitest(...projects) {
  const path = join(root, '.cache', `test-report-${projects[0]}.json`);
  mkdirSync(join(root, '.cache'), { recursive: true });
  rmSync(path, { force: true });
  const { isOk } = script(
    'node_modules/vitest/vitest.mjs',
    'run',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${path}`,
    ...projects.flatMap((name) => ['--project', name]),
  );
  const report = readReport(path);
  if (report === undefined) return { isOk: false };
  printSlowest(report.testResults);
  const skipped = report.numPendingTests + report.numTodoTests;
  const hasSkips = 0 < skipped && process.argv.includes('--no-skips');
  const { numPassedTests: passed, numFailedTests: failed } = report;
  const failures = report.testResults.flatMap(failuresOf);
  return { isOk: isOk && !hasSkips, passed, failed, skipped, failures };
}

/** One line for each failed test, or for the file if it has failed outside its tests. */
function failuresOf({ name, status, message, assertionResults }) {
  const line = (title, reason = '') =>
    `${basename(name)} > ${title.slice(0, 50)}: ${reason.split('\n')[0].slice(0, 90)}`;
  const failed = assertionResults.filter((test) => test.status === 'failed');
  if (status === 'failed' && failed.length === 0) return [line('setup', message)];
  return failed.map(({ title, failureMessages }) => line(title, failureMessages[0]));
}

function readReport(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}

function printSlowest(files) {
  const timed = files.map(({ name, startTime, endTime }) => ({ name, ms: endTime - startTime }));
  for (const { name, ms } of timed.sort((a, b) => b.ms - a.ms).slice(0, 5))
    console.log(`${String(Math.round(ms / 1000)).padStart(6)} s  ${relative(root, name)}`);
}

function printSummary() {
  const lines = results.map(({ line, failures = [] }) => [line, ...failures].join('\n     '));
  console.log(`\n${lines.join('\n')}`);
  if (chromiumAdvice !== undefined) console.log(chromiumAdvice);
  const sum = (countOf) => results.reduce((total, result) => total + countOf(result), 0);
  // A suite that is a script, or that has failed outside its tests, counts as one test.
  const passed = sum((result) => result.passed ?? Number(result.isOk));
  const failed = sum((result) => result.failed || Number(!result.isOk));
  console.log(`${passed} passed, ${failed} failed, ${sum(({ skipped = 0 }) => skipped)} skipped`);
}
