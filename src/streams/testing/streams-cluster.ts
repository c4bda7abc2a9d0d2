import { sleep } from '../../base/scheduler.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import { StreamsClient } from '../tasks/kafka-streams.ts';
import type { StreamsProperties } from '../tasks/streams-config.ts';
import type { StreamsHost } from '../tasks/streams-host.ts';
import type { Topology } from '../topology/topology.ts';
import { type Program, type Row, text, textSerdes, topologyOf } from './text-driver.ts';

const bootstrap = { 'bootstrap.servers': 'worker1:9092' };

/** A virtual broker with instances of the application `app`, and topics with text. */
export class StreamsCluster {
  readonly cluster: TestCluster;
  readonly admin: Admin;
  /** The errors that have ended an instance. */
  readonly failures: unknown[] = [];
  readonly warnings: string[] = [];
  stateFolder: StreamsHost['stateFolder'];
  #instanceCount = 0;

  private constructor(cluster: TestCluster) {
    this.cluster = cluster;
    this.admin = Admin.create(cluster.client('admin'), bootstrap);
  }

  /** `topics` has the partition counts. */
  static async start(
    topics: Readonly<Record<string, number>> = { in: 1, out: 1 },
    properties: Readonly<Record<string, string>> = {},
  ): Promise<StreamsCluster> {
    const own = new StreamsCluster(await startTestCluster({ properties }));
    for (const [name, count] of Object.entries(topics)) await own.createTopic(name, count);
    return own;
  }

  createTopic(name: string, partitionCount = 1): Promise<void> {
    return this.run(
      this.admin.createTopic({ name, partitionCount, replicationFactor: 1, configs: {} }),
    );
  }

  instance(
    program: Program | Topology,
    properties: Partial<StreamsProperties> = {},
  ): StreamsClient {
    const number = ++this.#instanceCount;
    const host: StreamsHost = {
      ...this.cluster.client(`app${number}`, number),
      logger: { log: (level, _source, message) => level === 'WARN' && this.warnings.push(message) },
      stateFolder: this.stateFolder,
      print: () => {},
      keepAlive: () => ({ dispose: () => {} }),
      onShutdown: () => ({ dispose: () => {} }),
      fail: (error) => this.failures.push(error),
    };
    const defaults = {
      'application.id': 'app',
      'commit.interval.ms': 100,
      ...bootstrap,
      ...textSerdes,
    };
    const topology = typeof program === 'function' ? topologyOf(program, properties) : program;
    return new StreamsClient(host, topology, { ...defaults, ...properties });
  }

  /** Starts an instance and waits for the end of its first rebalance. */
  async running(
    program: Program,
    properties: Partial<StreamsProperties> = {},
  ): Promise<StreamsClient> {
    const streams = this.instance(program, properties);
    await this.run(streams.start());
    await this.cluster.until(() => streams.state() !== 'REBALANCING');
    return streams;
  }

  run<T>(work: Promise<T>): Promise<T> {
    return this.cluster.run(work, 300_000);
  }

  /** Resolves after this virtual time. It stands for a call to another service. */
  delay(timeMs: number): Promise<void> {
    return sleep(this.cluster.scheduler, timeMs);
  }

  pass(timeMs: number): Promise<void> {
    return this.run(this.delay(timeMs));
  }

  async send(rows: readonly Row[], place: { readonly partition?: number } = {}): Promise<void> {
    const producer = new Producer(this.cluster.client('producer'), bootstrap);
    const bytes = (data: string | null) => text.serializer().serialize('', data);
    for (const [key, value, timestamp = this.cluster.clock.nowMs(), topic = 'in'] of rows) {
      producer.send({ topic, key: bytes(key), value: bytes(value), timestamp, ...place });
    }
    await this.run(producer.close());
  }

  /** Returns the committed records of a topic as `key=value`. */
  async read(topic = 'out'): Promise<string[]> {
    const consumer = new Consumer(this.cluster.client('reader'), {
      ...bootstrap,
      'isolation.level': 'read_committed',
      'fetch.max.wait.ms': '1',
    });
    const shown = (data: Uint8Array | null) => text.deserializer().deserialize('', data);
    consumer.assign(await this.run(consumer.partitionsFor(topic)));
    consumer.seekTo('earliest');
    const found: string[] = [];
    while (consumer.assignment.some((each) => consumer.currentLag(each) !== 0)) {
      for (const { records } of await this.run(consumer.poll(10))) {
        for (const { key, value } of records) found.push(`${shown(key)}=${shown(value)}`);
      }
    }
    await this.run(consumer.close());
    return found;
  }

  /** The application's offset for partition 0. It is 0 before the first commit. */
  async committed(topic = 'in'): Promise<number> {
    const consumer = new Consumer(this.cluster.client('reader'), {
      ...bootstrap,
      'group.id': 'app',
    });
    const [found] = await this.run(consumer.committed([{ topic, partition: 0 }]));
    await this.run(consumer.close());
    return found?.offset ?? 0;
  }
}
