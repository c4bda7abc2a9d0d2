import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { pair, startBridge } from '../../testing/browser/bridge-process.ts';
import { openSite } from '../../testing/browser/open-site.ts';
import { findApacheKafka } from '../../testing/processes/apache-kafka.ts';
import { useDefaultJdk } from '../../testing/processes/reference-jdk.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { zipJavaProject } from '../content/read-java-project.ts';

useDefaultJdk();

const kafka = findApacheKafka({ fetch: false });
const patiently = { timeout: 120_000, interval: 500 };
const servers = '--bootstrap-server worker1:9092';

async function openPaired(path: string) {
  const site = await openSite();
  onTestFinished(() => site.close());
  const bridge = await startBridge(site.origin);
  onTestFinished(() => void bridge.child.kill());
  const { page } = await site.open(`/en/${path}`);
  await pair(page, bridge);
  const exec = async (command: string) =>
    (await page.evaluate<{ stdout: string }>(`lab.exec(${JSON.stringify(command)})`)).stdout;
  return { page, bridge, exec };
}

/** A lesson on Streams has its Maven project in the editor. The others get the one that `<JavaProject>` has offered. */
async function zipOf(page: Page, released?: readonly string[]): Promise<Uint8Array> {
  if (released) return zipJavaProject(projectRoot, { name: 'p', programs: released, readme: '' });
  await page.getByRole('button', { name: /More actions for \w+\.java/ }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download project' }).click(),
  ]);
  return readFileSync(await download.path());
}

function unpack(zip: Uint8Array): string {
  const cwd = mkdtempSync(join(tmpdir(), 'java-lesson-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }));
  for (const [name, bytes] of Object.entries(unzipSync(zip))) {
    const path = join(cwd, name.replace(/^[^/]*/, ''));
    mkdirSync(dirname(path), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(path, bytes);
  }
  return cwd;
}

/** Opens a lesson, and unpacks its Maven project. */
async function openInJava(lesson: string, released?: readonly string[]) {
  const isOwn = released === undefined;
  const { page, bridge, exec } = await openPaired(`${lesson}/?code=java`);
  const cwd = unpack(await zipOf(page, released));
  const env = {
    ...process.env,
    BOOTSTRAP_SERVERS: bridge.bootstrap,
    MAVEN_OPTS: `-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=${cwd}`,
  };
  return {
    page,
    exec,
    run(name: string, args = '') {
      const goals = [
        '-q',
        'compile',
        'exec:java',
        ...(isOwn ? [] : [`-Dexec.mainClass=course.${name}`]),
        `-Dexec.args=${args}`,
      ];
      const child = spawn('mvn', goals, { cwd, env, stdio: ['ignore', 'ignore', 'inherit'] });
      onTestFinished(() => void child.kill('SIGKILL'));
      return child;
    },
    edit(name: string, from: string | RegExp, to: string) {
      const path = join(cwd, `src/main/java/${isOwn ? '' : 'course/'}${name}.java`);
      writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
    },
    async passes(...steps: string[]) {
      for (const step of steps)
        await expect
          .poll(() => page.evaluate(`lab.check('${step}')`), patiently)
          .toMatchObject({ passed: true });
    },
    send: (line: string) =>
      exec(`echo '${line}' | kafka-console-producer.sh ${servers} --topic inputTopic`),
  };
}

async function stop(child: ChildProcess): Promise<void> {
  child.kill();
  await once(child, 'exit');
}

describe.skipIf('reason' in kafka)('Apache Kafka’s Java clients 3.8.0', () => {
  test('WordCount counts a sentence from the tab, also after a reload, and the step ticks', async () => {
    const { page, run, exec, send, passes } = await openInJava('04-streams/02-wordcount-dsl');
    await page.evaluate("lab.solve('topics')");
    run('WordCount');
    await page.locator('#run-title').evaluate((title) => title.scrollIntoView());
    await page.evaluate(
      `lab.type('worker1', 'echo Hello Kafka | kafka-console-producer.sh ${servers} --topic inputTopic\\r')`,
    );
    await page.locator('[data-step=run][data-complete]').waitFor(patiently);
    await page.reload();
    await send('再见');
    const keys = `kafka-console-consumer.sh ${servers} --topic outputTopic --from-beginning --timeout-ms 2000 --property print.key=true`;
    await expect.poll(() => exec(keys), patiently).toContain('再见');
    await page.evaluate("lab.solve('strange')");
    await passes('strange');
    await page.locator('[data-step=serde] [data-action=fold]').click();
    await page.getByText('cannot control a program on your computer').getByRole('button').click();
    await page.locator('.cm-content', { hasText: 'StreamsBuilder' }).waitFor();
  });

  test('the processor’s steps pass', async () => {
    const { run, edit, send, passes } = await openInJava('04-streams/04-wordcount-processor');
    edit('WordCountProcessor', 'STREAM_TIME', 'WALL_CLOCK_TIME');
    const program = run('WordCountProcessor');
    await send('kafka tick');
    await passes('run', 'clock');
    await stop(program);
    await passes('close');
  });

  test('the producer’s steps pass', async () => {
    const { run, edit, exec, passes } = await openInJava('00-start/02-producer', [
      'Orders',
      'SiteVisits',
    ]);
    edit('Orders', 'key = null', 'key = order');
    edit('Orders', 'RecordMetadata sent', 'record.headers().add("source", "web".getBytes()); $&');
    edit('SiteVisits', 'key = city', 'key = user');
    await once(run('Orders'), 'exit');
    await exec(`kafka-topics.sh ${servers} --alter --topic orders --partitions 4`);
    await once(run('Orders'), 'exit');
    await once(run('SiteVisits'), 'exit');
    await passes('send', 'key', 'headers', 'more', 'hot', 'task');
  });

  test('the consumer group’s steps pass', async () => {
    const { run, edit, passes } = await openInJava('00-start/03-consumer-groups', [
      'Cook',
      'Billing',
    ]);
    edit('Billing', '"kitchen"', '"billing"');
    run('Cook');
    await passes('one');
    const bob = run('Cook', 'bob');
    await passes('two');
    for (const name of ['cat', 'dan']) run('Cook', name);
    await passes('idle');
    await stop(bob);
    run('Billing');
    await passes('crash', 'task');
  });

  test('acks=all loses nothing when the cluster pane kills the leader', async () => {
    const { page, bridge, exec } = await openPaired('playground/?setup=kraft');
    await exec(
      `kafka-topics.sh ${servers} --create --topic safe --replica-assignment 3:1:2 --config min.insync.replicas=2`,
    );
    await page.evaluate("lab.showPane('cluster')");
    const args = `--bootstrap-server ${bridge.bootstrap} --topic safe --request-required-acks all --timeout 0 --message-send-max-retries 1000 --request-timeout-ms 30000`;
    const producer = spawn(
      'java',
      kafka.javaArguments('kafka.tools.ConsoleProducer', args.split(' ')),
      { stdio: ['pipe', 'ignore', 'inherit'] },
    );
    const sent: string[] = [];
    const sending = setInterval(() => {
      sent.push(String(sent.length));
      producer.stdin.write(`${sent.at(-1)}\n`);
    }, 5);
    onTestFinished(() => {
      clearInterval(sending);
      producer.kill('SIGKILL');
    });
    const stored = async () =>
      Number((await exec(`kafka-get-offsets.sh ${servers} --topic safe`)).split(':')[2]);
    await expect.poll(stored, patiently).toBeGreaterThan(100);
    await page.getByRole('button', { name: 'Actions for worker3' }).click();
    await page.getByRole('button', { name: 'Kill Kafka on worker3' }).click();
    await expect
      .poll(() => exec(`kafka-topics.sh ${servers} --describe --topic safe`), patiently)
      .toMatch(/Leader: [12]/);
    clearInterval(sending);
    producer.stdin.end();
    await once(producer, 'exit');
    expect(await stored()).toBe(sent.length);
    const read = await exec(
      `kafka-console-consumer.sh ${servers} --topic safe --partition 0 --offset 0 --max-messages ${sent.length}`,
    );
    expect(read.trim().split('\n')).toEqual(sent);
  });
});

/** Boot 2.7 has no starter for Kafka, and cannot read the classes of Java 25. */
const forBoot2 = (pom: string) =>
  pom
    .replace('4.2.1', '2.7.18')
    .replace('>25<', '>17<')
    .replace(
      '-starter-kafka</artifactId>',
      '-starter</artifactId></dependency><dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>',
    );

test.for([
  ['4.2.1', (pom: string) => pom],
  ['2.7.18', forBoot2],
] as const)(
  'the lesson’s project bills its order with Spring Boot %s',
  async ([version, change]) => {
    const { page, bridge, exec } = await openPaired('05-production/10-java-client/');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.locator('a[download="spring-shop.zip"]').dispatchEvent('click'),
    ]);
    const cwd = unpack(readFileSync(await download.path()));
    writeFileSync(join(cwd, 'pom.xml'), change(readFileSync(join(cwd, 'pom.xml'), 'utf8')));
    const env = {
      ...process.env,
      BOOTSTRAP_SERVERS: bridge.bootstrap,
      MAVEN_OPTS: '-XX:TieredStopAtLevel=1',
    };
    // Maven starts a second JVM, which must end with it.
    const maven = spawn('mvn', ['-q', '-B', 'spring-boot:run'], { cwd, env, detached: true });
    onTestFinished(() => void (maven.exitCode ?? process.kill(-maven.pid!, 'SIGKILL')));
    let output = '';
    maven.stdout.on('data', (chunk) => {
      output += chunk;
    });
    await expect
      .poll(() => maven.exitCode !== null || output.includes('billed cake'), patiently)
      .toBe(true);
    expect(output).toContain(`(v${version})`);
    expect(output).toContain('billed cake');
    await exec(`echo tea | kafka-console-producer.sh ${servers} --topic orders`);
    await expect.poll(() => output, patiently).toContain('billed tea');
  },
);
