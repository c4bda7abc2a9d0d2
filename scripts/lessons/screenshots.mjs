// `npm run screenshots [-- figure incident lab experiment plan tour java class efak]` takes the pictures of the README and the manual.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import { freePort } from '../../src/base/host/nodejs/free-port.ts';
import { openSocket, responseTo } from '../../src/class/testing/open-socket.ts';
import { startKafka } from '../../src/kafka/embedded/start-kafka.ts';
import { logIn } from '../../src/package/integration/recording/take-picture.ts';
import { createSiteServer } from '../../src/package/server/site-server.ts';
import { launchChromiumProfile } from '../../src/testing/browser/chromium.ts';
import { openDryRun } from '../../src/testing/browser/dry-run-page.ts';
import { listenLocally } from '../../src/testing/browser/listen-locally.ts';
import { buildSiteIfNeeded, root } from '../lib.mjs';

const commandMs = 5000;
const pictures = {
  figure: takeFigure,
  incident: takeIncident,
  lab: takeLab,
  experiment: takeExperiment,
  plan: takePlan,
  tour: takeTour,
  java: takeJava,
  class: takeClass,
  efak: takeEfak,
};
const wanted = process.argv.slice(2);
/** The language of the pictures that are being taken. */
let lang = 'en';

buildSiteIfNeeded();
const scratch = mkdtempSync(join(tmpdir(), 'screenshots-'));
const servers = [];
const profiles = [];
try {
  // EFAK's page of the manual is only in English.
  for (const [name, take] of Object.entries(pictures))
    for (lang of name === 'efak' ? ['en'] : ['en', 'zh'])
      if (wanted.length === 0 || wanted.includes(name)) await take();
} finally {
  await Promise.all(profiles.map((profile) => profile.close()));
  await Promise.all(servers.map((server) => server.kill() && once(server, 'exit')));
  rmSync(scratch, { recursive: true, force: true });
}
process.exit(0);

/** Opens a new profile, because a lab in a private window says so in its status line. */
async function open(url, width, height) {
  const folder = mkdtempSync(join(scratch, 'profile-'));
  const profile = await launchChromiumProfile(folder, {
    viewport: { width, height },
    locale: lang,
  });
  profiles.push(profile);
  const page = await profile.newPage();
  await page.goto(url);
  return page;
}

function save(page, name) {
  return page.screenshot({
    path: join(root, 'docs', `${name}${lang === 'en' ? '' : `-${lang}`}.png`),
  });
}

async function textsOf(catalogue) {
  return Object.values(await import(`../../src/site/i18n/${lang}/${catalogue}.ts`))[0];
}

/** Runs a command of `brokerlab` until this script ends. Resolves with the match of `ready` in its output. */
async function serve(args, env, ready) {
  const child = spawn(process.execPath, ['src/package/bin/brokerlab.ts', ...args], {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  servers.push(child);
  let output = '';
  child.stdout.on('data', (text) => (output += text));
  while (!ready.test(output)) await once(child.stdout, 'data');
  return ready.exec(output);
}

async function openPage(path, width, height) {
  const port = await listenLocally(createSiteServer());
  return await open(`http://localhost:${port}/${lang}/${path}`, width, height);
}

async function startLab(lesson, width, height) {
  const page = await openPage(lesson, width, height);
  await page.evaluate('lab.start()');
  return page;
}

async function savePane(page, pane, name, selector = `[data-pane="${pane}"]`) {
  await page.evaluate(`lab.showPane('${pane}')`);
  await pause(commandMs);
  await save(page.locator(selector), name);
}

async function takeFigure() {
  const page = await openPage('03-kraft/00-how-it-works/', 1366, 900);
  await save(page.locator('[data-live-figure=lost-records]'), 'figure');
  await page.close();
}

async function takeIncident() {
  const page = await openPage('errors/#open-transaction', 1366, 650);
  await page.locator('#open-transaction .watch-incident').click();
  await page.locator('.incident-cause').waitFor({ timeout: 180_000 });
  await page.locator('[data-pane="topic:orders"] .pane-cause').waitFor();
  await save(page, 'incident');
  await page.close();
}

async function takeTour() {
  const page = await startLab('09-tour/01-one-hour/', 1366, 1000);
  for (const step of ['configure', 'identity', 'start', 'test', 'steady', 'efak', 'count', 'lag']) {
    await page.evaluate(`location.hash = '${step}'; lab.solve('${step}')`);
    await page.evaluate(`lab.check('${step}')`);
  }
  await page.evaluate("lab.openPage('http://worker1:8048/cluster1')");
  await pause(commandMs);
  await logIn(page.frameLocator('[data-pane="preview"] iframe'));
  await savePane(page, 'preview', 'preview');
  await page.evaluate("location.hash = 'kill'; lab.exec('lab kill worker3')");
  await pause(3 * commandMs);
  await savePane(page, 'cluster', 'cluster');
  await page.close();
}

async function takeJava() {
  const page = await startLab('04-streams/02-wordcount-dsl/?code=java#run', 1680, 860);
  for (const step of ['topics', 'run']) await page.evaluate(`lab.solve('${step}')`);
  await savePane(page, 'editor', 'java', '.cm-editor:visible');
  await page.close();
}

/** An edit that has not been saved, and its result in the dry run. */
async function takeLab() {
  const page = await startLab('04-streams/02-wordcount-dsl/?code=java#empty-word', 1440, 780);
  const { edit, status } = await openDryRun(page);
  await status.waitFor();
  await edit('.filter(word -> !word.isEmpty())', '');
  await page
    .locator('.dry-run-output li', { hasText: (await textsOf('workbench')).dryAdded })
    .first()
    .waitFor();
  for (const colorScheme of /** @type {const} */ (['light', 'dark']).slice(
    0,
    lang === 'en' ? 2 : 1,
  )) {
    await page.emulateMedia({ colorScheme });
    await pause(commandMs);
    await save(page, `lab-${colorScheme}`);
  }
  await page.close();
}

/** How `batch.size` changes the throughput to a distant follower. */
async function takeExperiment() {
  const page = await startLab('playground/?setup=benchmark', 1100, 760);
  const commands = [
    'lab slow worker1 worker3 20',
    'kafka-topics.sh --bootstrap-server worker1:9092 --create --topic orders --replica-assignment 1:3',
    'kafka-producer-perf-test.sh --topic orders --num-records 3000 --record-size 1024 --throughput -1 --producer-props bootstrap.servers=worker1:9092',
  ];
  await page.evaluate(`lab.type('shell', '${commands.join('; ')}\\n')`);
  await page.waitForFunction("lab.screen('shell').includes('99.9th')");
  await page.evaluate("lab.showPane('performance')");
  const text = await textsOf('performance');
  const button = (name) => page.getByRole('button', { name, exact: true });
  await pause(1000);
  await button(text.vary).click();
  await page.getByLabel(text.values).fill('16384 65536 262144 1000000');
  await button(text.runAll).click();
  await button(text.stop).waitFor();
  await button(text.stop).waitFor({ state: 'detached', timeout: 240_000 });
  await savePane(page, 'performance', 'performance');
  await page.close();
}

/** A plan's scale model after its trial, with the measured figures beside the planned ones. */
async function takePlan() {
  const page = await openPage('plan/?peak=100k&retention=1h', 1366, 720);
  const text = await textsOf('plan');
  await page.getByRole('link', { name: text.tryIt }).click();
  await page.getByRole('button', { name: text.trial.start }).click();
  await page.getByText(text.trial.yourTurn).waitFor({ timeout: 280_000 });
  await page.locator('.trial').scrollIntoViewIfNeeded();
  await save(page, 'plan');
  await page.close();
}

/** The learners are scripted clients, at different steps of a live lesson. */
async function takeClass() {
  const env = { HOST: '127.0.0.1', PORT: '0', CLASSROOM_FOLDER: join(scratch, `class-${lang}`) };
  const printed = /and type\s+(\S+).*You open\s+(\S+)\s/s;
  const [, code, link] = await serve(['serve', '--classroom'], env, printed);
  const { origin, host } = new URL(link);
  const lesson = '09-tour/01-one-hour';
  const steps = ['configure', 'identity', 'start', 'test', 'steady'];
  const page = await open(link.replace('/en/', `/${lang}/`), 1280, 640);
  const [text, { startLesson }] = await Promise.all(['teach', 'workshop'].map(textsOf));
  const [learner, question] =
    lang === 'zh'
      ? ['学员', 'worker2 为什么启动不了？']
      : ['Learner', 'Why does worker2 not start?'];
  await page.getByLabel(text.lesson, { exact: true }).selectOption(lesson);
  for (const name of [startLesson, text.next, text.next, text.next]) {
    await page.getByRole('button', { name, exact: true }).click();
    await pause(1000);
  }
  const passedCounts = [0, 1, 2, ...Array(10).fill(3), ...Array(17).fill(4)];
  for (const [index, passedCount] of passedCounts.entries()) {
    const socket = await openSocket(`http://${host}/classroom`, { origin });
    const say = (message) => socket.send(JSON.stringify(message));
    await responseTo(socket, { type: 'join', code, name: `${learner} ${index + 1}` });
    for (const step of steps.slice(0, passedCount))
      say({ type: 'checked', lesson, step, passed: true, found: '' });
    say({ type: 'at', lesson, step: steps[passedCount] });
    say({ type: 'lab', lab: passedCount === 0 ? null : { lesson } });
    say({ type: 'share-failures', isShared: true });
    if (passedCount === 2) say({ type: 'ask', question });
  }
  await pause(1000);
  await save(page, 'class');
  await page.close();
}

/** A consumer that is slower than its producer. */
async function takeEfak() {
  const { bootstrapServers } = await startKafka({ topics: [{ name: 'orders', partitions: 3 }] });
  const port = await freePort();
  const flags = { 'bootstrap-server': bootstrapServers, port, dir: join(scratch, 'efak') };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  await serve(['efak', ...args], {}, /EFAK listens/);
  const kafka = new Kafka({ brokers: [bootstrapServers], logLevel: logLevel.NOTHING });
  const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: 'billing' })];
  await Promise.all([producer.connect(), consumer.subscribe({ topic: 'orders' })]);
  await consumer.run({
    autoCommitInterval: 500,
    partitionsConsumedConcurrently: 3,
    eachMessage: () => pause(100),
  });
  const messages = Array.from({ length: 45 }, () => ({ value: '{"item":"tea"}' }));
  setInterval(() => producer.send({ topic: 'orders', messages }), 1000);

  const page = await open(`http://127.0.0.1:${port}/`, 1280, 720);
  const post = (path, data) => page.request.post(`http://127.0.0.1:${port}/api/${path}`, { data });
  await post('session', { username: 'admin', password: '123456' });
  await post('password', { current: '123456', password: 'only for a picture' });
  await page.reload();
  await pause(90_000);
  await page.getByRole('link', { name: 'billing' }).first().click();
  await pause(commandMs);
  await save(page, 'efak');
}
