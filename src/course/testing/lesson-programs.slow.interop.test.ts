import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { lessonJava } from '../../lab/java/testing/lesson-java.ts';
import { mavenProject } from '../../site/workbench/project/maven-project.ts';
import { Serdes } from '../../streams/records/serdes.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { findApacheKafka } from '../../testing/processes/apache-kafka.ts';
import {
  apacheKafkaLauncher,
  BrokerProcess as Broker,
  type BrokerProcess,
  brokerlab,
} from '../../testing/processes/broker-process.ts';
import { useDefaultJdk } from '../../testing/processes/reference-jdk.ts';
import { projectRoot } from '../../testing/project-root.ts';
import { type Program, programs, till } from './streams-programs.ts';

useDefaultJdk();

// Each program of the lessons on stream processing exists in TypeScript and in Java. Both run against our broker, with
// the same records, and have to write the same.

const javaProject = join(projectRoot, 'sandboxes', 'java-streams');
const libraries = join(projectRoot, '.cache', 'java-streams');
const javaProblem = compileJava();
const classPath = [join(javaProject, 'target', 'classes'), join(libraries, '*')].join(':');
const kafka = findApacheKafka({ fetch: false });
let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lesson-programs-'));
  symlinkSync(
    join(projectRoot, 'sandboxes', 'wordcount', 'node_modules'),
    join(folder, 'node_modules'),
  );
  cpSync(join(projectRoot, till), folder, { recursive: true });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.each(programs)('$java', ({ file, java, outputs, rounds }) => {
  test('in TypeScript', async () => {
    const path = join(folder, `${java}.ts`);
    copyFileSync(join(projectRoot, file), path);
    await checkProgram(['node', '--import', 'brokerlab/typescript', path], { outputs, rounds });
  });

  test.skipIf(javaProblem !== undefined)(`in Java ${javaProblem ?? ''}`, async () => {
    const project = mavenProject([lessonJava(java)], ['worker1'], '');
    const downloaded = project[`src/main/java/${java}.java`];
    if (downloaded) writeFileSync(join(folder, `${java}.java`), downloaded);
    const main = downloaded ? `${java}.java` : `course.${java}`;
    await checkProgram(['java', `-Djava.io.tmpdir=${folder}`, '-cp', classPath, main], {
      outputs,
      rounds,
    });
  });
});

// Each start of Apache Kafka takes a while, so these two stand for the others.
test
  .skipIf('reason' in kafka)
  .each(programs.filter(({ java }) => ['Checkout', 'Till'].includes(java)))(
  '$java in TypeScript on Apache Kafka',
  async ({ file, java, outputs, rounds }) => {
    if ('reason' in kafka) return;
    const path = join(folder, `${java}.ts`);
    copyFileSync(join(projectRoot, file), path);
    const command = ['node', '--import', 'brokerlab/typescript', path];
    await checkProgram(command, { outputs, rounds }, apacheKafkaLauncher(kafka));
  },
);

describe('the tests of Till', () => {
  const run = (command: string, ...args: string[]) =>
    spawnSync(command, args, { cwd: folder, encoding: 'utf8' });

  test('find the lesson’s mistake in TypeScript', () => {
    const { stdout } = run('node', '--import', 'brokerlab/typescript', 'tests.ts');
    expect(stdout).toMatch(/^FAIL {2}exactly 100 yuan.*^2 passed, 1 failed$/ms);
  });
});

/** Why the programs cannot run in Java here, if so. */
function compileJava(): string | undefined {
  if (spawnSync('java', ['-version']).status !== 0) return '(there is no Java here)';
  // Maven would leave the jars of older versions on the class path.
  rmSync(libraries, { recursive: true, force: true });
  mkdirSync(libraries, { recursive: true });
  const goals = ['compile', 'dependency:copy-dependencies', `-DoutputDirectory=${libraries}`];
  const result = spawnSync('mvn', ['-q', '-B', '-f', join(javaProject, 'pom.xml'), ...goals]);
  if (result.error !== undefined) return '(there is no Maven here)';
  if (result.status !== 0 && /COMPILATION/.test(String(result.stdout))) {
    throw new SyntaxError(String(result.stdout));
  }
  return result.status === 0 ? undefined : '(Maven could not fetch Kafka Streams)';
}

/** Runs a program on a broker of its own and compares what it writes after each round. */
async function checkProgram(
  [command = '', ...args]: readonly string[],
  { outputs, rounds }: Pick<Program, 'outputs' | 'rounds'>,
  launcher = brokerlab,
): Promise<void> {
  const broker = await Broker.start(launcher, { 'group.initial.rebalance.delay.ms': '0' });
  let program: ChildProcess | undefined;
  try {
    const inputs = rounds.flatMap(({ send }) => send.map(([topic]) => topic));
    await createTopics(broker, [...new Set([...inputs, ...outputs])]);
    program = spawn(command, args, {
      cwd: folder,
      env: { ...process.env, BOOTSTRAP_SERVERS: broker.bootstrap },
      stdio: 'ignore',
    });
    const reader = new OutputReader(broker, outputs);
    for (const { send, expected } of rounds) {
      await produce(broker, send);
      expect(await reader.read(expected.length)).toEqual([...expected].sort());
    }
    await reader.close();
  } finally {
    program?.kill('SIGKILL');
    await broker.dispose();
  }
}

async function createTopics({ bootstrap }: BrokerProcess, names: readonly string[]) {
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': bootstrap });
  for (const name of names) {
    await admin.createTopic({ name, partitionCount: 1, replicationFactor: 1, configs: {} });
  }
  admin.close();
}

async function produce(
  { bootstrap }: BrokerProcess,
  records: Program['rounds'][number]['send'],
): Promise<void> {
  const producer = new Producer(localClientPorts(), { 'bootstrap.servers': bootstrap });
  const bytes = (text: string | null) => (text === null ? null : new TextEncoder().encode(text));
  for (const [topic, key, value] of records) {
    await producer.sendAndWait({ topic, key: bytes(key), value: bytes(value) });
  }
  await producer.close();
}

/** Reads the output topics. The order between topics is left to chance, so a round's lines are sorted. */
class OutputReader {
  readonly #consumer: Consumer;

  constructor({ bootstrap }: BrokerProcess, topics: readonly string[]) {
    this.#consumer = new Consumer(localClientPorts(), { 'bootstrap.servers': bootstrap });
    this.#consumer.assign(topics.map((topic) => ({ topic, partition: 0 })));
    this.#consumer.seekTo('earliest');
  }

  async read(count: number): Promise<readonly string[]> {
    const lines: string[] = [];
    while (lines.length < count) {
      for (const { topic, records } of await this.#consumer.poll(60_000)) {
        for (const { key, value } of records) lines.push(`${topic}: ${shown(key)} ${shown(value)}`);
      }
    }
    return lines.sort();
  }

  async close(): Promise<void> {
    await this.#consumer.close();
  }
}

/** Text, or a count of eight bytes: its first byte is 0, which no text of these programs has. */
function shown(bytes: Uint8Array | null): string {
  if (bytes?.length !== 8 || bytes[0] !== 0) return new TextDecoder().decode(bytes ?? undefined);
  return String(Serdes.Long().deserializer().deserialize('', bytes));
}
