import { assert } from '../../../base/assert.ts';
import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { randomBelow } from '../../../base/random.ts';
import { Admin } from '../../../kafka/client/admin/admin.ts';
import { Consumer } from '../../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../../kafka/client/producer/producer.ts';
import { startTestCluster, type TestCluster } from '../../../kafka/testing/cluster.ts';
import type {
  SimulationOptions,
  SimulationResult,
} from '../../../kafka/testing/simulator/simulation.ts';
import { Story } from '../../../kafka/testing/simulator/story.ts';
import { CountedExactlyOnce } from '../../../kafka/testing/simulator/theorems/counted-exactly-once.ts';
import { EventuallyLive } from '../../../kafka/testing/simulator/theorems/eventually-live.ts';
import { NoOwnFault } from '../../../kafka/testing/simulator/theorems/no-own-fault.ts';
import type { Finding } from '../../../kafka/testing/simulator/theorems/theorem.ts';
import { Serdes } from '../../records/serdes.ts';
import {
  countTopic,
  type InstanceOptions,
  WordCountInstance,
  wordTopic,
} from './word-count-instance.ts';

export interface StreamsDefects {
  /** `exactly_once_v2` unless a test wants to see duplicates. */
  readonly guarantee?: InstanceOptions['guarantee'];
}

const killsPerSeed = 5;
const partitionCount = 2;
const networkDelayMs = 2;
const words = ['kafka', 'streams', 'topic', 'broker', 'record'];
/** Longer than a session timeout and a transaction timeout together. */
const liveWithinMs = 60_000;

/**
 * Runs two instances of a WordCount, and kills a random one several times while words arrive. The
 * counts must match the input.
 */
export async function simulateStreams(
  options: SimulationOptions,
  { guarantee = 'exactly_once_v2' }: StreamsDefects = {},
): Promise<SimulationResult> {
  const cluster = await startTestCluster({ nodes: options.nodes, seed: options.seed });
  const run = new StreamsRun(cluster, { seed: options.seed, guarantee });
  await run.play();
  const { finding, story, counts } = run;
  return { ...options, scenario: 'streams', finding, story: story.lines, counts };
}

class StreamsRun {
  readonly story: Story;
  finding: Finding | undefined;
  readonly #cluster: TestCluster;
  readonly #random: SeededRandom;
  readonly #counted: CountedExactlyOnce;
  readonly #live: EventuallyLive;
  readonly #instances: readonly WordCountInstance[];
  #isWriting = true;
  #isReading = true;
  #kills = 0;
  #pauses = 0;

  constructor(
    cluster: TestCluster,
    { seed, guarantee }: Pick<InstanceOptions, 'seed' | 'guarantee'>,
  ) {
    this.#cluster = cluster;
    this.story = new Story(cluster.clock);
    this.#random = new SeededRandom(seed);
    const report = (finding: Finding) => {
      this.finding ??= finding;
    };
    this.#counted = new CountedExactlyOnce(report);
    this.#live = new EventuallyLive(report, liveWithinMs);
    const fault = new NoOwnFault(report);
    this.#instances = ['app1', 'app2'].map((name, index) => {
      const onError = (error: unknown) => fault.hasFailed(name, error);
      return new WordCountInstance(name, cluster, { seed: 10 * seed + index, guarantee, onError });
    });
  }

  get counts(): Readonly<Record<string, number>> {
    const { sentCount, duplicateCount } = this.#counted;
    return {
      kills: this.#kills,
      pauses: this.#pauses,
      words: sentCount,
      duplicates: duplicateCount,
    };
  }

  async play(): Promise<void> {
    const cluster = this.#cluster;
    await cluster.run(this.#createTopics());
    cluster.network.delayMs = networkDelayMs;
    for (const instance of this.#instances) instance.start();
    const writing = this.#write();
    const reading = this.#read();
    while (this.#kills < killsPerSeed && this.finding === undefined) await this.#killOne();
    this.#isWriting = false;
    await cluster.run(writing);
    if (!(await this.#passUntil(() => this.#counted.isComplete))) {
      this.#live.isNotYetLive('not every word has been counted');
    }
    // There may still be duplicates to come.
    await this.#pass(1000);
    this.#isReading = false;
    await cluster.run(reading);
    this.#counted.check();
  }

  async #killOne(): Promise<void> {
    const areRunning = () => this.#instances.every(({ isRunning }) => isRunning);
    if (!(await this.#passUntil(areRunning))) {
      this.#live.isNotYetLive('an instance does not become RUNNING');
      return;
    }
    await this.#pass(this.#below(1500));
    const victim = this.#anyInstance();
    victim.kill();
    this.#kills += 1;
    this.story.tell(`${victim.name} is killed`);
    // The restart comes before or after the session timeout.
    await this.#pass(this.#below(10_000));
    victim.start();
    this.story.tell(`${victim.name} starts again`);
    if (this.#below(3) === 0) await this.#pauseOne();
  }

  /** Pauses an instance, often until the other one has its tasks. It must not commit results then. */
  async #pauseOne(): Promise<void> {
    await this.#pass(this.#below(3000));
    const victim = this.#anyInstance();
    victim.pause();
    this.#pauses += 1;
    this.story.tell(`${victim.name} is paused`);
    await this.#pass(this.#below(20_000));
    victim.resume();
    this.story.tell(`${victim.name} goes on`);
  }

  #anyInstance(): WordCountInstance {
    const instance = this.#instances[this.#below(this.#instances.length)];
    assert(instance !== undefined, 'the application has instances');
    return instance;
  }

  async #createTopics(): Promise<void> {
    const admin = Admin.create(this.#cluster.client('admin'), this.#bootstrap());
    for (const name of [wordTopic, countTopic]) {
      await admin.createTopic({ name, partitionCount, replicationFactor: 1, configs: {} });
    }
    admin.close();
  }

  async #write(): Promise<void> {
    const ports = this.#cluster.client('writer');
    const producer = new Producer(ports, this.#bootstrap());
    while (this.#isWriting) {
      const word = words[this.#below(words.length)] ?? '';
      this.#counted.send(word);
      await producer.sendAndWait({ topic: wordTopic, value: new TextEncoder().encode(word) });
      await new Promise<void>((resolve) => ports.scheduler.after(this.#below(200), resolve));
    }
    await producer.close();
  }

  async #read(): Promise<void> {
    const consumer = new Consumer(this.#cluster.client('reader'), {
      ...this.#bootstrap(),
      'isolation.level': 'read_committed',
    });
    consumer.assign(await consumer.partitionsFor(countTopic));
    consumer.seekTo('earliest');
    const word = Serdes.String().deserializer();
    const count = Serdes.Long().deserializer();
    while (this.#isReading) {
      for (const { topic, records } of await consumer.poll(500)) {
        for (const { key, value } of records) {
          this.#counted.read(
            word.deserialize(topic, key) ?? '',
            count.deserialize(topic, value) ?? 0,
          );
        }
      }
    }
    await consumer.close();
  }

  #bootstrap() {
    return { 'bootstrap.servers': this.#cluster.bootstrap };
  }

  #pass(timeMs: number): Promise<void> {
    return this.#cluster.scheduler.advance(timeMs);
  }

  /** Returns false if the condition does not hold in time. Stops early if a theorem is broken. */
  async #passUntil(condition: () => boolean): Promise<boolean> {
    for (let passedMs = 0; passedMs < liveWithinMs; passedMs += 100) {
      if (condition() || this.finding !== undefined) return true;
      await this.#pass(100);
    }
    return false;
  }

  #below(bound: number): number {
    return randomBelow(this.#random, bound);
  }
}
