// `npm test` installs, finds a browser, builds, and runs the checks and the tests that need only Node
// and Chromium. `npm run test:all` runs every suite. `npm test -- unit e2e` runs the named ones.
// The last line has the totals. With `--no-skips`, a skipped test fails the run.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import {
  buildSandboxesIfNeeded,
  buildSiteIfNeeded,
  bundledNode,
  fail,
  installIfNeeded,
  root,
  run,
} from './lib.mjs';

const quick = ['check', 'unit', 'clients', 'e2e'];
const all = [...quick, 'interop', 'journeys', 'install', 'lessons'];
const words = process.argv.slice(2).filter((word) => word !== '--no-skips');
const suites = words.length === 0 ? quick : words.flatMap((word) => (word === 'all' ? all : word));
const unknown = suites.find((name) => !all.includes(name));
if (unknown !== undefined) fail(`There is no suite '${unknown}', only ${all.join(', ')} and all.`);
const has = (...names) => names.some((name) => suites.includes(name));
const node = (...args) => run(bundledNode(), args);

installIfNeeded();
if (suites.some((name) => name !== 'unit')) buildSandboxesIfNeeded();
if (has('check')) node('scripts/check.mjs');
if (has('e2e', 'journeys', 'install', 'lessons')) {
  node('scripts/require-chromium.ts');
  buildSiteIfNeeded();
}
if (has('interop')) node('scripts/fetch-apache-kafka.ts');
if (has('lessons')) node('scripts/lessons/lessons-check.mjs');
const projects = suites.filter((name) => name !== 'check' && name !== 'lessons');
if (projects.length === 0) process.exit(0);

const report = join(root, '.cache', 'test-report.json');
mkdirSync(join(root, '.cache'), { recursive: true });
rmSync(report, { force: true });
const result = spawnSync(
  bundledNode(),
  [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${report}`,
    ...projects.flatMap((name) => ['--project', name]),
  ],
  { cwd: root, stdio: 'inherit' },
);
process.exit(summarize(result.status ?? 1));

/** Prints where the time went, and the last line. Returns the exit status. */
function summarize(status) {
  const totals = readReport();
  if (totals === undefined) fail('0 passed, 1 failed, 0 skipped');
  printDurations(totals.testResults);
  const counts = countsOf(totals);
  const failed = status !== 0 && counts.failed === 0 ? 1 : counts.failed;
  console.log(`${counts.passed} passed, ${failed} failed, ${counts.skipped} skipped`);
  const hasSkips = 0 < counts.skipped && process.argv.includes('--no-skips');
  return failed === 0 && !hasSkips ? 0 : 1;
}

function readReport() {
  try {
    return JSON.parse(readFileSync(report, 'utf8'));
  } catch {
    return undefined;
  }
}

function countsOf(totals) {
  return {
    passed: totals.numPassedTests,
    failed: totals.numFailedTests,
    skipped: totals.numPendingTests + totals.numTodoTests,
  };
}

/** Prints the sum of the test files' durations for each project, and its slowest files. */
function printDurations(files) {
  const timed = files.map(({ name, startTime, endTime }) => ({
    name: relative(root, name),
    project: /\.(interop|e2e|install)\.test\./.exec(name)?.[1] ?? 'unit',
    seconds: Math.round((endTime - startTime) / 1000),
  }));
  for (const project of new Set(timed.map((file) => file.project))) {
    const own = timed.filter((file) => file.project === project);
    const sum = own.reduce((total, { seconds }) => total + seconds, 0);
    const slowest = own.sort((a, b) => b.seconds - a.seconds).slice(0, 3);
    const names = slowest.map(({ name, seconds }) => `${name} ${seconds} s`).join(', ');
    console.log(`${project}: ${sum} s in ${own.length} files. Slowest: ${names}`);
  }
}
