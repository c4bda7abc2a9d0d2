import { afterAll, expect, test } from 'vitest';
import { openSite } from '../../testing/browser/open-site.ts';
import { startFrom } from '../../testing/browser/wreck-step.ts';

const site = await openSite();
afterAll(() => site.close());

const server = '--bootstrap-server worker1:9092';
const produce = `kafka-console-producer.sh ${server} --topic inputTopic`;
const readCounts = `for p in 0 1 2; do kafka-console-consumer.sh ${server} --topic outputTopic --partition $p --offset 0 --timeout-ms 1000 --property print.key=true --value-deserializer org.apache.kafka.common.serialization.LongDeserializer; done`;
const prepareTour = `for t in inputTopic outputTopic; do kafka-topics.sh ${server} --create --topic $t --partitions 3 --replication-factor 3; done
seq 20 | sed 's/$/:early/' | ${produce} --property parse.key=true --property key.separator=:`;

const execOn = (page) => async (line) =>
  (await page.evaluate((each) => lab.exec(each), line)).stdout;

/** Passes a step as early as possible, which is before the commit. */
async function passAndGoBack(page, step, next) {
  const newestCheckpoint = () =>
    page.evaluate(`lab.constructor.appOf(lab).then((app) => app.checkpoints.list())
      .then((all) => all.find(({ step }) => step === '${step}')?.id)`);
  await expect
    .poll(() => page.evaluate((id) => lab.check(id), step), { interval: 10 })
    .toMatchObject({ passed: true });
  await expect.poll(newestCheckpoint).not.toBe(await newestCheckpoint());
  await page.evaluate(`location.hash = '${next}'`);
  await startFrom(page, next);
}

test.for([
  ['04-streams/02-wordcount-dsl', 'run', 'empty-word', 'WordCount.ts', 'true'],
  ['04-streams/04-wordcount-processor', 'run', 'clock', 'WordCountProcessor.ts', 'true'],
  ['09-tour/01-one-hour', 'count', 'edit', 'WordCount.ts', prepareTour],
])('going back repeats no count in %s', async ([lesson, step, next, program, prepare]) => {
  const { page } = await site.open(`/en/${lesson}/#${step}`);
  const exec = execOn(page);
  await page.evaluate((id) => lab.start().then(() => lab.catchUp(id)), step);
  await exec(prepare);
  await page.evaluate(
    `lab.perform('${step}', [{ restart: 'node ~/wordcount/${program}', terminal: 'program' }])`,
  );
  await expect
    .poll(() => exec(`kafka-consumer-groups.sh ${server} --describe --all-groups --state`))
    .toContain('Stable');

  await exec(`echo to be or not to be | ${produce}`);
  await passAndGoBack(page, step, next);
  await expect
    .poll(() => exec(`echo after | ${produce}; ${readCounts}`), { timeout: 60_000 })
    .toContain('after\t');
  expect(new Set((await exec(readCounts)).match(/^not\t\d+/gm))).toEqual(new Set(['not\t1']));
  await page.close();
});

test('going back makes Connect copy no line again', async () => {
  const { page } = await site.open('/en/05-pipelines/01-files/#source');
  const exec = execOn(page);
  const readOrders = () =>
    exec(
      `kafka-console-consumer.sh ${server} --topic orders --partition 0 --offset 0 --timeout-ms 1000`,
    );
  await page.evaluate('lab.start()');
  await exec(
    "curl -X PUT -H 'Content-Type: application/json' -d @source.json localhost:8083/connectors/orders-in/config",
  );
  await passAndGoBack(page, 'source', 'offsets');
  await exec('echo after >> orders.txt');
  await expect.poll(readOrders, { timeout: 60_000 }).toContain('after');
  expect((await readOrders()).match(/oil/g)).toHaveLength(1);
});
