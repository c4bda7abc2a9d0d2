import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { projectRoot } from '../project-root.ts';
import { fillOnce } from './fill-once.ts';
import { useReferenceJdk } from './reference-jdk.ts';

useReferenceJdk();

/** A release of Apache Kafka, with the POM in `bench/apache-kafka` that fetches it. */
interface Release {
  readonly version: string;
  readonly pom: string;
  readonly libs: string;
  /** The JVM options for quiet logs. */
  logOptions(log4j: string): readonly string[];
}

const release3: Release = {
  version: '3.8.0',
  pom: 'pom.xml',
  libs: join(projectRoot, '.cache', 'apache-kafka-3.8.0', 'libs'),
  logOptions: (log4j) => [
    `-Dlog4j.configuration=file:${join(projectRoot, 'bench', 'apache-kafka', log4j)}`,
  ],
};
const release2: Release = {
  ...release3,
  version: '2.8.2',
  pom: join('kafka-2', 'pom.xml'),
  libs: join(projectRoot, '.cache', 'apache-kafka-2.8.2', 'libs'),
};
const release4: Release = {
  version: '4.4.0',
  pom: join('kafka-4', 'pom.xml'),
  libs: join(projectRoot, '.cache', 'apache-kafka-4.4.0', 'libs'),
  logOptions: () => [
    '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
    // `BrokerProcess` waits for the line that says that the node has started.
    '-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info',
  ],
};
/** The JVM options of `kafka-server-start.sh` and `kafka-run-class.sh` in Kafka 3.8.0. */
const brokerHeap = (mebibytes = 1024): string[] => [`-Xmx${mebibytes}M`, `-Xms${mebibytes}M`];
const performanceOptions = [
  ...['-server', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20'],
  ...['-XX:InitiatingHeapOccupancyPercent=35', '-XX:+ExplicitGCInvokesConcurrent'],
  ...['-XX:MaxInlineLevel=15', '-Djava.awt.headless=true'],
];
/** A test runs many short programs. They end sooner without the optimizing compiler. Benchmarks keep it. */
const testOptions = process.env['VITEST'] === undefined ? [] : ['-XX:TieredStopAtLevel=1'];
const toolHeap = '-Xmx512M';

interface RunOptions {
  readonly stdin?: string;
  readonly timeoutMs?: number;
  /** Replaces the log configuration `log4j.properties` in `bench/apache-kafka`. */
  readonly log4j?: string;
}

/** The real Kafka on the JVM, for recordings and comparisons. Needs Java and Maven. */
export interface ApacheKafka {
  /**
   * Runs a main class until it ends, as `kafka-run-class.sh` does. After `timeoutMs` it is killed
   * and the status is 1.
   */
  run(
    mainClass: string,
    args: readonly string[],
    options?: RunOptions,
  ): { status: number; stdout: string; stderr: string };
  /**
   * Like `run`, but returns standard output. Throws an error with the whole output if the exit code
   * is not 0.
   */
  output(mainClass: string, args: readonly string[], options?: RunOptions): string;
  /** Returns the arguments with which `run` starts `java`. */
  javaArguments(mainClass: string, args: readonly string[]): readonly string[];
  /** Starts a main class, by default with the broker's heap size. */
  start(mainClass: string, args: readonly string[], heapMib?: number): ChildProcess;
}

export class ApacheKafkaError extends Error {
  override readonly name = 'ApacheKafkaError';
}

/**
 * Finds the jars. With `fetch`, downloads them with Maven on first use. Returns the reason if that
 * is not possible.
 */
export function findApacheKafka(options: { fetch: boolean }): ApacheKafka | { reason: string } {
  return find(release3, options);
}

/** Like `findApacheKafka`, for 4.4.0, which has no ZooKeeper and no old versions of the protocol. */
export function findApacheKafka4(options: { fetch: boolean }): ApacheKafka | { reason: string } {
  return find(release4, options);
}

/** Like `findApacheKafka`, for 2.8.2. */
export function findApacheKafka2(options: { fetch: boolean }): ApacheKafka | { reason: string } {
  return find(release2, options);
}

function find(release: Release, options: { fetch: boolean }): ApacheKafka | { reason: string } {
  if (spawnSync('java', ['-version']).status !== 0) return { reason: 'there is no Java here' };
  if (!hasJars(release)) {
    const { version } = release;
    if (!options.fetch) return { reason: `Apache Kafka ${version} has not been fetched` };
    const reason = fetchJars(release);
    if (reason !== undefined) return { reason };
  }
  return {
    run: (...call) => runJava(release, ...call),
    output: (...call) => outputOfJava(release, ...call),
    javaArguments: (mainClass, args) => [...javaArgs(release), toolHeap, mainClass, ...args],
    start: (mainClass, args, heapMib) =>
      spawn('java', [...javaArgs(release), ...brokerHeap(heapMib), mainClass, ...args]),
  };
}

function hasJars({ libs }: Release): boolean {
  if (!existsSync(libs)) return false;
  const names = readdirSync(libs);
  return ['kafka_2.13', 'kafka-shell'].every((jar) => names.some((name) => name.startsWith(jar)));
}

function fetchJars(release: Release): string | undefined {
  const reason = fetchMavenJars(release.pom, release.libs);
  if (reason !== undefined) return reason;
  return hasJars(release) ? undefined : `Maven could not fetch Apache Kafka ${release.version}`;
}

/**
 * Downloads the jars of a POM in `bench/apache-kafka`, unless `folder` has those of the same POM. Returns the reason if
 * it fails.
 */
export function fetchMavenJars(pomPath: string, folder: string): string | undefined {
  const pom = join(projectRoot, 'bench', 'apache-kafka', pomPath);
  const text = readFileSync(pom, 'utf8');
  const copy = join(folder, 'pom.xml');
  if (existsSync(folder) && !(existsSync(copy) && readFileSync(copy, 'utf8') === text))
    rmSync(folder, { recursive: true, force: true });
  return fillOnce(folder, (partial) => {
    writeFileSync(join(partial, 'pom.xml'), text);
    const goal = ['dependency:copy-dependencies', `-DoutputDirectory=${partial}`];
    const result = spawnSync('mvn', ['-q', '-B', '-f', pom, ...goal]);
    if (result.error !== undefined) return 'there is no Maven here to fetch Apache Kafka with';
    return result.status === 0 ? undefined : `Maven could not fetch the jars of ${pomPath}`;
  });
}

/** Returns the directory of Kafka Streams and its dependencies, which Maven fetches on first use. */
export function fetchStreamsJars(): string {
  const libs = join(projectRoot, '.cache', 'topology-recorder', 'libs');
  const failure = fetchMavenJars(join('..', 'kafka-streams', 'pom.xml'), libs);
  if (failure) throw new Error(failure);
  return libs;
}

/** Adds Kafka Streams and MirrorMaker to `classPathOf('4.4.0')`. Maven fetches them on first use. */
export function fetchKafka4Libraries(): void {
  const folder = join(release4.libs, '..', 'libraries');
  const failure = fetchMavenJars(join('kafka-4-libraries', 'pom.xml'), folder);
  if (failure) throw new ApacheKafkaError(failure);
}

export function classPathOf(version: string): string {
  const home = join(projectRoot, '.cache', `apache-kafka-${version}`);
  return ['libs', 'libraries'].map((folder) => join(home, folder, '*')).join(delimiter);
}

function javaArgs(release: Release, log4j = 'log4j.properties'): string[] {
  const classPath = ['-cp', join(release.libs, '*')];
  return [...performanceOptions, ...testOptions, ...classPath, ...release.logOptions(log4j)];
}

function runJava(
  release: Release,
  mainClass: string,
  args: readonly string[],
  { stdin = '', timeoutMs: timeout, log4j }: RunOptions = {},
) {
  const command = [...javaArgs(release, log4j), toolHeap, mainClass, ...args];
  const options = { encoding: 'utf8', maxBuffer: 1 << 28, input: stdin, timeout } as const;
  const result = spawnSync('java', command, options);
  return { status: result.status ?? 1, stdout: result.stdout, stderr: result.stderr };
}

function outputOfJava(
  release: Release,
  mainClass: string,
  args: readonly string[],
  options?: RunOptions,
): string {
  const { status, stdout, stderr } = runJava(release, mainClass, args, options);
  if (status === 0) return stdout;
  throw new ApacheKafkaError(`${mainClass} ${args.join(' ')}: ${status}: ${stdout} ${stderr}`);
}
