// `npm run lessons:check [-- [--text] WORDS…]` checks the steps of all lessons in real Chromium, in
// the lesson's order. Each check must fail before the step's solution has run, and pass afterwards.
// The right and wrong ways of tasks are proved in a lesson's first language, unless `--no-ways` is
// given. `--clumsy` or `--clumsy=SEED` makes a slip in each step, and then uses the page's buttons.
// WORDS select lessons by URL, for example `en` or `01-first`. With `--text`, a reader clicks the
// commands of the text instead. `--screenshots` saves pictures. With `--leave`, the page is
// left before each step: by a reload, a change of the language, back and forward, and a closed tab.
// `--firefox` uses the system's Firefox, also with `--leave`. `--class` sends the pages with the
// security policy of a class. `--webkit` uses WebKitGTK. `--plain-http` opens the site as a class's
// learners do, in an ordinary profile. `--webcontainer` runs the labs on a stand-in for that service.
// `--layout` measures each step's panes after the lesson. `--phone` taps through it at 390 px.

import { proveStep } from '../../src/integration/prove-step.ts';
import { findLabFile } from '../../src/integration/prove-ways.ts';
import { createSiteServer } from '../../src/server/site-server.ts';
import { problemsOf } from '../../src/testing/browser/axe-problems.ts';
import { doWithInterruptions, terminalEnds } from '../../src/testing/browser/interrupted-lesson.ts';
import { buildSandboxesIfNeeded, buildSiteIfNeeded, fail, root, run } from '../lib.mjs';
import { doClumsily } from './clumsy-learner.mjs';
import { launchBrowser } from './lesson-browser.mjs';
import { desktop, takePictures } from './lesson-pictures.mjs';
import { readStep } from './lesson-reader.mjs';
import { phone, tapStep } from './phone-learner.mjs';
import { measureSteps } from './step-layout.mjs';

const hasPictures = process.argv.includes('--screenshots');
const isText = process.argv.includes('--text');
const hasLayout = process.argv.includes('--layout');
const isPhone = process.argv.includes('--phone');
const isLeft = process.argv.includes('--leave');
const isFirefox = process.argv.includes('--firefox');
const isChromium = !isFirefox && !process.argv.includes('--webkit');
const isPlainHttp = process.argv.includes('--plain-http');
const runtime = process.argv.includes('--webcontainer') ? 'webcontainer' : 'in-tab';
const classServers = process.argv.includes('--class') ? () => [] : undefined;
const clumsy = process.argv.find((flag) => flag.split('=')[0] === '--clumsy');
const seed = clumsy && (clumsy.split('=')[1] ?? String(Math.floor(Math.random() * 1e6)));
const hasWays = !process.argv.includes('--no-ways') && !isText && !hasPictures;
const words = process.argv.slice(2).filter((word) => !word.startsWith('--'));

const ofChromium = process.argv.find((flag) =>
  /^--(text|clumsy|screenshots|plain-http|webcontainer|layout|phone)/.test(flag),
);
if (!isChromium && ofChromium !== undefined) fail(`${ofChromium} needs Chromium.`);
if (isChromium) run(process.execPath, ['scripts/require-chromium.ts']);
buildSandboxesIfNeeded();
buildSiteIfNeeded();
const server = createSiteServer({ classServers }).listen(0, '127.0.0.1');
await new Promise((resolve) => server.once('listening', resolve));
// Without these files, pages do not store the whole course for offline use in each new profile.
server.prependListener('request', (request) => {
  if (['/prefetch.json', '/offline.js'].includes(request.url)) request.url = '/missing';
});
const { port } = server.address();
const origin = `http://${isPlainHttp ? 'lab.test' : 'localhost'}:${port}`;
const browser = await launchBrowser(process.argv);
const lessons = await (await fetch(`http://127.0.0.1:${port}/lessons.json`)).json();
const chosen = lessons.filter(({ url }) => words.every((word) => url.includes(word)));
if (chosen.length === 0) fail(`No lesson's URL contains ${words.join(' and ')}.`);

if (clumsy) console.log(`Repeat these slips with --clumsy=${seed}`);
let passed = 0;
let failed = 0;
for (const lesson of chosen) await (isLeft ? leaveLesson(lesson) : checkLesson(lesson));
await browser.close();
server.close();
console.log(`${passed} steps passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

/** Checks a lesson in its own browser profile. */
async function checkLesson(lesson) {
  console.log(lesson.url);
  const context = await browser.newContext({
    locale: 'en-US',
    ...(isPhone ? phone : { viewport: desktop }),
  });
  const page = await context.newPage();
  const errors = [];
  if (isChromium) page.on('pageerror', (error) => errors.push(error.message));
  try {
    await page.goto(origin + lesson.url);
    const startMs = await page.evaluate(
      '(async (from) => { await lab.start(); return performance.now() - from; })(performance.now())',
    );
    if ((await page.evaluate('lab.provider')) !== runtime) {
      throw new Error(await page.evaluate('document.querySelector(".lab-note").textContent'));
    }
    console.log(`  lab started in ${Math.round(startMs)} ms`);
    let startedAtMs = performance.now();
    const proofs = clumsy ? doClumsily(page, lesson, seed) : proveSteps(page, lesson);
    for await (const { name, problem } of proofs) {
      report(name, { problem, durationMs: performance.now() - startedAtMs });
      if (problem !== undefined) console.log(await terminalEnds(page));
      startedAtMs = performance.now();
    }
    if (hasLayout) for await (const proof of measureSteps(page, lesson)) report(proof.name, proof);
    for (const error of errors) report('page', { problem: `uncaught: ${error}` });
  } catch (error) {
    report('lesson', { problem: error.message });
  } finally {
    await context.close();
  }
}

/** Does all steps of a lesson, and leaves its page between them. */
async function leaveLesson(lesson) {
  const context = await browser.newContext();
  const startedAtMs = performance.now();
  const ended = await doWithInterruptions(context, origin, lesson).catch((error) => error);
  const problem = ended?.message;
  report(lesson.url, { problem, durationMs: performance.now() - startedAtMs });
  await context.close();
}

async function* proveSteps(page, lesson) {
  const isFirstLanguage = chosen.find(({ id }) => id === lesson.id) === lesson;
  const lab = hasWays && isFirstLanguage ? findLabFile(lesson.id, [root]) : undefined;
  const read = (_page, stepId) => readStep(page, lesson.id, stepId);
  const solve = (isText && read) || (isPhone && tapStep) || undefined;
  for (const [at, step] of lesson.steps.entries()) {
    yield* proveStep(page, step, { solve, lab });
    if (hasPictures) await pictureStep(page, lesson, at);
  }
}

/** Takes light pictures in the middle of a lesson, and dark ones at its end. Runs axe on both. */
async function pictureStep(page, lesson, at) {
  const last = lesson.steps.length - 1;
  if (at !== last && at !== Math.floor(last / 2)) return;
  await takePictures(page, lesson, lesson.steps[at].id, at === last ? 'dark' : 'light').catch(
    (error) => report('pictures', { problem: error.message }),
  );
  for (const problem of await problemsOf(page)) report('axe', { problem });
}

function report(name, { problem, durationMs = 0 }) {
  if (problem === undefined) {
    passed += 1;
    console.log(`  ok    ${name} (${(durationMs / 1000).toFixed(1)} s)`);
  } else {
    failed += 1;
    console.log(`  FAIL  ${name}: ${problem}`);
  }
}
