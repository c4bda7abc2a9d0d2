import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import { formatTopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import { eventually } from '../../testing/eventually.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { fetchMavenJars } from '../../testing/processes/apache-kafka.ts';
import { atExit } from '../../testing/processes/at-exit.ts';
import { residentMemoryOf } from '../../testing/processes/resident-memory.ts';
import { projectRoot } from '../../testing/project-root.ts';
import type { ApplicationName } from './applications.ts';

/** Starts the applications of `applications.ts`, with our engine or with Kafka Streams. */
export interface StreamsEngine {
  readonly name: string;
  command(application: ApplicationName): readonly [program: string, ...args: string[]];
}

export const ourEngine: StreamsEngine = {
  name: 'Brokerlab',
  command: (application) => [
    process.execPath,
    join(import.meta.dirname, 'run-application.ts'),
    application,
  ],
};

export const javaProject = join(projectRoot, 'bench', 'kafka-streams');
export const javaLibraries = join(projectRoot, '.cache', 'topology-recorder', 'libs');

/** Finds Kafka Streams 3.8.0. Maven downloads it on first use. */
export function findKafkaStreams(): StreamsEngine | { reason: string } {
  if (spawnSync('java', ['-version']).status !== 0) return { reason: 'there is no Java here' };
  const reason = fetchMavenJars(join('..', 'kafka-streams', 'pom.xml'), javaLibraries);
  if (reason !== undefined) return { reason };
  const source = 'src/main/java/org/apache/kafka/streams/Applications.java';
  const main = ['-Xmx2G', '-cp', join(javaLibraries, '*'), join(javaProject, source)];
  return {
    name: 'Kafka Streams 3.8.0',
    command: (application) => ['java', ...main, application],
  };
}

/** One instance of an application in a process of its own. */
export class StreamsProcess {
  readonly #child: ChildProcess;
  /** Kafka Streams would continue with the stores of an earlier run, even on another cluster. */
  readonly #stateFolder = mkdtempSync(join(tmpdir(), 'streams-state-'));
  readonly #exitTask = atExit(() => {
    this.#child.kill('SIGKILL');
    this.#deleteState();
  });
  #output = '';

  /** `properties` are the application's configuration. */
  constructor(
    engine: StreamsEngine,
    application: ApplicationName,
    properties: Readonly<Record<string, string>>,
  ) {
    const [program, ...args] = engine.command(application);
    const given = { 'state.dir': this.#stateFolder, ...properties };
    const settings = Object.entries(given).map(([name, value]) => `${name}=${value}`);
    this.#child = spawn(program, [...args, ...settings], { stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on('data', (chunk: Buffer) => {
        this.#output += chunk.toString();
      });
    }
  }

  /** Resolves when the stores are restored and processing begins. Rejects with the output if the process ends. */
  async running(timeoutMs = 60_000): Promise<void> {
    await eventually(
      () => this.#output,
      (output) => /^RUNNING$/m.test(output) || this.#child.exitCode !== null,
      timeoutMs,
    );
    if (this.#child.exitCode !== null)
      throw new Error(`the application has ended: ${this.#output}`);
  }

  /** Kills the process at once. It neither commits nor leaves its group. */
  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  /** Stops the process during `work`, which must be shorter than the session timeout. */
  async frozenDuring(work: () => Promise<void>): Promise<void> {
    this.#child.kill('SIGSTOP');
    await work().finally(() => this.#child.kill('SIGCONT'));
  }

  peakBytes(): number {
    return residentMemoryOf(this.#child.pid ?? 0).peakBytes;
  }

  /** The number of stores that the instance has taken over from its standby tasks. */
  get promotedStores(): number {
    return this.#output.match(/^standby PROMOTED$/gm)?.length ?? 0;
  }

  /** A graceful shutdown, with a last commit. */
  async stop(): Promise<void> {
    await this.#end('SIGTERM');
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const ended = new Promise((resolve) => this.#child.once('exit', resolve));
    if (this.#child.exitCode === null) {
      this.#child.kill(signal);
      await ended;
    }
    this.#exitTask.dispose();
    this.#deleteState();
  }

  #deleteState(): void {
    rmSync(this.#stateFolder, { recursive: true, force: true });
  }
}

/** Resolves when the application has committed all records of these topics and of its repartition topics. */
export async function untilProcessed(
  bootstrap: string,
  applicationId: string,
  inputTopics: readonly string[],
  timeoutMs = 60_000,
): Promise<void> {
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': bootstrap });
  const groups = new GroupAdmin(admin);
  try {
    await eventually(
      () => countUnprocessed(admin, groups, { applicationId, inputTopics }),
      (count) => count === 0,
      timeoutMs,
    );
  } finally {
    admin.close();
  }
}

async function countUnprocessed(
  admin: Admin,
  groups: GroupAdmin,
  { applicationId, inputTopics }: { applicationId: string; inputTopics: readonly string[] },
): Promise<number> {
  const isRead = (topic: string) =>
    inputTopics.includes(topic) ||
    (topic.startsWith(`${applicationId}-`) && topic.endsWith('-repartition'));
  const committed = new Map(
    (await groups.offsets(applicationId)).map((each) => [formatTopicPartition(each), each.offset]),
  );
  const topics = (await admin.listTopics()).filter(({ name }) => isRead(name));
  const latest = -1;
  const ends = await admin.listOffsets(
    topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partition }) => ({ topic, partition, timestamp: latest })),
    ),
  );
  return ends.reduce(
    (sum, end) => sum + end.offset - (committed.get(formatTopicPartition(end)) ?? 0),
    0,
  );
}
