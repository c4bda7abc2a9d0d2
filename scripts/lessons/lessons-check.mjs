// `npm run lessons:check [-- [--text] WORDS…]` checks the steps of all lessons in real Chromium, in
// the lesson's order. Each check must fail before the step's solution has run, and pass afterwards.
// The right and wrong ways of tasks are proved too, unless `--no-ways` is
// given. `--clumsy` or `--clumsy=SEED` makes a slip in each step, and then uses the page's buttons.
// WORDS select lessons by URL, for example `en`, or `01-first,02-producer` for both.
// `--except=WORD` leaves lessons out.
// With `--text`, a reader clicks the
// commands of the text instead. `--screenshots` saves pictures. With `--leave`, the page is
// left before each step: by a reload, a change of the language, back and forward, and a closed tab.
// `--firefox` uses the system's Firefox, also with `--leave`. `--class` sends the pages with the
// security policy of a class. `--webkit` uses WebKitGTK. `--plain-http` opens the site as a class's
// learners do. `--webcontainer` runs the labs on a stand-in for that service.
// `--layout` measures each step's panes after the lesson. `--phone` taps through it at 390 px.
// `--small` reads in a window of 1093 × 520, which is a small laptop at 125 %.
// `--detours` follows the text after Show me and after a reload. No region may change its size.
// `--java` chooses Java where a lesson offers it. The ways are written for TypeScript, so it leaves them out.
// `--begun-in=DIST` does the first half of a lesson on the built site of an earlier release, and then follows the text.
// `--jobs=N` checks N lessons side by side. Only one of them writes at full speed.

import { unknownName } from '../../src/base/nearest-name.ts';
import { isNamedBy } from '../../src/package/integration/chosen-lessons.ts';
import { lessonIdsIn } from '../../src/package/integration/find-lessons.ts';
import { proveStep } from '../../src/package/integration/prove-step.ts';
import { findLabFile } from '../../src/package/integration/prove-ways.ts';
import { readBuiltSite } from '../../src/package/server/built-site.ts';
import { createSiteServer } from '../../src/package/server/site-server.ts';
import { problemsOf } from '../../src/testing/browser/axe-problems.ts';
import { saveEvidence, startTrace } from '../../src/testing/browser/evidence.ts';
import { doWithInterruptions, terminalEnds } from '../../src/testing/browser/interrupted-lesson.ts';
import { listenLocally } from '../../src/testing/browser/listen-locally.ts';
import { recordRegions } from '../../src/testing/browser/region-sizes.ts';
import { buildLessonsIfNeeded, fail, root, run } from '../lib.mjs';
import { notePassed, readLedger } from '../test/ledger.mjs';
import { doClumsily } from './clumsy-learner.mjs';
import { launchBrowser } from './lesson-browser.mjs';
import { detoursOf, takeDetour } from './lesson-detours.ts';
import { desktop, takePictures } from './lesson-pictures.mjs';
import { readStep } from './lesson-reader.mjs';
import { LessonReport } from './lesson-report.mjs';
import { finishAfterUpgrade } from './lesson-upgrade.ts';
import { phone, tapStep } from './phone-learner.mjs';
import { goToStep, measureSteps } from './step-layout.mjs';

const hasPictures = process.argv.includes('--screenshots');
const isText = process.argv.includes('--text');
const hasDetours = process.argv.includes('--detours');
const hasLayout = process.argv.includes('--layout');
const isPhone = process.argv.includes('--phone');
const viewport = process.argv.includes('--small') ? { width: 1093, height: 520 } : desktop;
const isLeft = process.argv.includes('--leave');
const isFirefox = process.argv.includes('--firefox');
const isChromium = !isFirefox && !process.argv.includes('--webkit');
const isPlainHttp = process.argv.includes('--plain-http');
const runtime = process.argv.includes('--webcontainer') ? 'webcontainer' : 'in-tab';
const classServers = process.argv.includes('--class') ? () => [] : undefined;
const clumsy = process.argv.find((flag) => flag.split('=')[0] === '--clumsy');
const seed = clumsy && (clumsy.split('=')[1] ?? String(Math.floor(Math.random() * 1e6)));
const isJava = process.argv.includes('--java');
const hasWays = !isJava && !process.argv.includes('--no-ways') && !isText && !hasPictures;
const jobs = Number(process.argv.find((flag) => flag.startsWith('--jobs='))?.split('=')[1] ?? 1);
const except = process.argv.find((flag) => flag.startsWith('--except='))?.split('=')[1];
const begunIn = process.argv.find((flag) => flag.startsWith('--begun-in='))?.split('=')[1];
const words = process.argv.slice(2).filter((word) => !word.startsWith('--'));

const ofChromium = process.argv.find((flag) =>
  /^--(text|detours|clumsy|screenshots|plain-http|webcontainer|layout|phone|small|jobs|begun)/.test(
    flag,
  ),
);
if (!isChromium && ofChromium !== undefined) fail(`${ofChromium} needs Chromium.`);
if (!Number.isInteger(jobs) || jobs < 1) fail('--jobs takes a whole number from 1.');
refuseUnknownWords();
if (isChromium) run(process.execPath, ['scripts/require-chromium.ts']);
// A learner who leaves the page also visits others.
const current = serve(buildLessonsIfNeeded(isLeft ? [] : words));
const earlier = begunIn && serve(begunIn);
const port = await listenLocally(current.server);
const origin = `http://${isPlainHttp ? 'lab.test' : 'localhost'}:${port}`;
const browser = await launchBrowser(process.argv);
const lessons = await (await fetch(`http://127.0.0.1:${port}/lessons.json`)).json();
const named = lessons.filter(
  ({ url, machines }) =>
    machines.length > 0 && isNamedBy(url, words) && !(except && isNamedBy(url, [except])),
);
const chosen = named.flatMap((lesson) =>
  hasDetours ? detoursOf(lesson).map((detour) => ({ ...lesson, detour })) : lesson,
);
if (chosen.length === 0) fail(`No lesson's URL contains ${words.join(' and ')}.`);

if (clumsy) console.log(`Repeat these slips with --clumsy=${seed}`);
const totals = { passed: 0, failed: 0 };
// This task's check runs five producers at fixed rates, and refuses to judge on a busy computer.
const alone = chosen.filter(({ id }) => jobs > 1 && id.endsWith('tune-the-broker'));
const together = chosen.filter((lesson) => !alone.includes(lesson));
const floods = together.filter((lesson) => jobs > 1 && writesAtFullSpeed(lesson));
// All jobs take from this iterator.
const waiting = together.filter((lesson) => !floods.includes(lesson)).values();
await Promise.all([
  checkEach(floods).then(() => checkEach(waiting)),
  ...Array.from({ length: jobs - 1 }, () => checkEach(waiting)),
]);
await checkEach(alone);
await browser.close();
current.server.close();
console.log(`${totals.passed} steps passed, ${totals.failed} failed`);
process.exit(totals.failed === 0 ? 0 : 1);

function serve(directory) {
  const site = readBuiltSite(directory);
  const server = createSiteServer({ site, classServers });
  // Without these files, pages do not store the whole course for offline use in each new profile.
  server.prependListener('request', (request) => {
    if (['/prefetch.json', '/offline.js'].includes(request.url ?? '')) request.url = '/missing';
  });
  return { site, server };
}

/** Ends the run before its build if a word names no lesson. */
function refuseUnknownWords() {
  const ids = lessonIdsIn(root);
  const urls = ids.flatMap((id) => [`/en/${id}/`, `/zh/${id}/`]);
  const unknown = words.find((word) => !urls.some((url) => isNamedBy(url, [word])));
  if (unknown === undefined) return;
  const names = unknown.includes('/') ? ids : ids.map((id) => id.split('/')[1]);
  fail(unknownName('lesson', unknown, names));
}

/** Other lessons mostly wait. */
function writesAtFullSpeed({ id }) {
  const { steps = {} } = findLabFile(id, [root]) ?? {};
  const solutions = Object.values(steps).map(({ solution }) => solution);
  return JSON.stringify(solutions).includes('--throughput -1');
}

async function checkEach(lessons) {
  for (const lesson of lessons) {
    const entry = JSON.stringify([lesson.url, lesson.detour, process.argv.slice(2)]);
    if (readLedger().includes(entry)) continue;
    const report = new LessonReport(lesson.url, { isLive: jobs === 1 });
    await (isLeft ? leaveLesson(lesson, report) : checkLesson(lesson, report));
    report.end();
    if (report.failed === 0) notePassed(entry);
    totals.passed += report.passed;
    totals.failed += report.failed;
  }
}

/** Checks a lesson in its own browser profile. */
async function checkLesson(lesson, report) {
  const context = await browser.newContext({
    locale: 'en-US',
    ...(isPhone ? phone : { viewport }),
  });
  if (isChromium) await startTrace(context);
  const page = await context.newPage();
  const errors = [];
  if (isChromium) page.on('pageerror', (error) => errors.push(error.message));
  try {
    if (!earlier) report.print(`  lab started in ${Math.round(await startLab(page, lesson))} ms`);
    let startedAtMs = performance.now();
    const proofs = proofsOf(page, lesson, report);
    for await (const { name, problem } of proofs) {
      report.add(name, { problem, durationMs: performance.now() - startedAtMs });
      if (problem !== undefined) report.print(await terminalEnds(page));
      startedAtMs = performance.now();
    }
    if (hasLayout)
      for await (const proof of measureSteps(page, lesson)) report.add(proof.name, proof);
    for (const error of errors) report.add('page', { problem: `uncaught: ${error}` });
  } catch (error) {
    report.add('lesson', { problem: error.message });
  } finally {
    if (isChromium && report.failed > 0)
      report.print(`  Trace and screenshots: ${await saveEvidence(lesson.url, [context])}`);
    await context.close();
  }
}

/** Returns how long the start took. */
async function startLab(page, lesson) {
  await page.goto(origin + lesson.url + (isJava ? '?code=java' : ''));
  const startMs = await page.evaluate(
    '(async (from) => { await lab.start(); return performance.now() - from; })(performance.now())',
  );
  if ((await page.evaluate('lab.provider')) !== runtime) {
    throw new Error(await page.evaluate('document.querySelector(".lab-note").textContent'));
  }
  return startMs;
}

/** Does all steps of a lesson, and leaves its page between them. */
async function leaveLesson(lesson, report) {
  const context = await browser.newContext(process.argv.includes('--small') ? { viewport } : {});
  const startedAtMs = performance.now();
  const ended = await doWithInterruptions(context, origin, lesson).catch((error) => error);
  const problem = ended?.message;
  report.add(lesson.url, { problem, durationMs: performance.now() - startedAtMs });
  await context.close();
}

function proofsOf(page, lesson, report) {
  if (earlier) return finishAfterUpgrade(page, lesson, { earlier, current });
  if (clumsy) return doClumsily(page, lesson, seed);
  return lesson.detour ? takeDetour(page, lesson, lesson.detour) : proveSteps(page, lesson, report);
}

async function* proveSteps(page, lesson, report) {
  const sizes = await recordRegions(page);
  const lab = hasWays ? findLabFile(lesson.id, [root]) : undefined;
  const read = (_page, stepId) => readStep(page, lesson.id, stepId);
  const solve =
    (isText && read) || (isPhone && ((_page, stepId) => tapStep(page, stepId))) || undefined;
  for (const [at, step] of lesson.steps.entries()) {
    yield* proveStep(page, step, { solve, lab });
    if (hasPictures) await pictureStep(page, lesson, at, report);
  }
  // Pictures resize the window.
  if (hasPictures) return;
  for (const { id } of lesson.steps) await goToStep(page, id);
  const seen = await sizes();
  if (seen.length !== 1)
    yield { name: 'regions', problem: `had the sizes ${seen.join(', then ')}` };
}

/** Takes light pictures in the middle of a lesson, and dark ones at its end. Runs axe on both. */
async function pictureStep(page, lesson, at, report) {
  const last = lesson.steps.length - 1;
  if (at !== last && at !== Math.floor(last / 2)) return;
  await takePictures(page, lesson, lesson.steps[at].id, at === last ? 'dark' : 'light').catch(
    (error) => report.add('pictures', { problem: error.message }),
  );
  for (const problem of await problemsOf(page)) report.add('axe', { problem });
}
