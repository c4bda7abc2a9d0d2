import { sleep } from '../../../base/scheduler.ts';
import { Admin } from '../../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../../kafka/client/admin/config-admin.ts';
import { GroupAdmin } from '../../../kafka/client/admin/group-admin.ts';
import type { ClientPorts } from '../../../kafka/client/connection/client-ports.ts';
import { Producer } from '../../../kafka/client/producer/producer.ts';
import type { ProducerRecord } from '../../../kafka/client/producer/producer-record.ts';
import { readTopic, type TopicRecord } from '../../testing/read-topic.ts';

export const bytesOf = (text: string) => new TextEncoder().encode(text);
export const textOf = (bytes: Uint8Array | null) => bytes && new TextDecoder().decode(bytes);

/** What a user does with one of two clusters, in real or virtual time. */
export class MirroredCluster {
  readonly bootstrap: string;
  readonly #ports: ClientPorts;
  readonly #client: Readonly<Record<string, string>>;

  constructor(ports: ClientPorts, bootstrap: string) {
    this.bootstrap = bootstrap;
    this.#ports = ports;
    this.#client = { 'bootstrap.servers': bootstrap };
  }

  async withAdmin<T>(work: (admin: Admin) => Promise<T>): Promise<T> {
    const admin = Admin.create(this.#ports, this.#client);
    return await work(admin).finally(() => admin.close());
  }

  create(name: string, partitionCount = 1, configs = {}): Promise<void> {
    const topic = { name, partitionCount, replicationFactor: 1, configs };
    return this.withAdmin((admin) => admin.createTopic(topic));
  }

  async produce(records: readonly ProducerRecord[]): Promise<void> {
    const producer = new Producer(this.#ports, { ...this.#client, 'linger.ms': '5' });
    await Promise.all(records.map((each) => producer.sendAndWait(each))).finally(() =>
      producer.close(),
    );
  }

  /** Writes the numbers from `from` to before `to` to partition 0. */
  produceNumbers(topic: string, from: number, to: number): Promise<void> {
    const numbers = Array.from({ length: to - from }, (_, index) => from + index);
    return this.produce(
      numbers.map((each) => ({ topic, partition: 0, value: bytesOf(`${each}`) })),
    );
  }

  commit(group: string, topic: string, offset: number, metadata = ''): Promise<void> {
    const offsets = [{ topic, partition: 0, offset, metadata }];
    return this.withAdmin((admin) => new GroupAdmin(admin).alterOffsets(group, offsets));
  }

  async committed(group: string): Promise<string> {
    const offsets = await this.withAdmin((admin) => new GroupAdmin(admin).offsets(group));
    return offsets
      .map((each) => `${each.topic}-${each.partition}@${each.offset}${each.metadata}`)
      .join();
  }

  /** Returns each topic's partition count and own settings. */
  topics(): Promise<Readonly<Record<string, string>>> {
    return this.withAdmin(async (admin) => {
      const topics = (await admin.listTopics()).filter(({ name }) => !name.startsWith('__'));
      const described = topics.map(async ({ name, partitions }) => {
        const [entries = []] = await new ConfigAdmin(admin).describe([{ type: 'topic', name }]);
        const own = entries.filter(({ source }) => source === 'DYNAMIC_TOPIC_CONFIG');
        return [
          name,
          [partitions.length, ...own.map((each) => `${each.name}=${each.value}`).sort()].join(' '),
        ];
      });
      return Object.fromEntries((await Promise.all(described)).sort());
    });
  }

  /** Returns a topic's records by partition. None if it does not exist. */
  async records(topic: string): Promise<readonly TopicRecord[]> {
    if ((await this.withAdmin((admin) => admin.describeTopics([topic]))).length === 0) return [];
    return await readTopic(this.#ports, this.#client, topic);
  }

  untilRecords(topic: string, count: number): Promise<void> {
    return this.until(
      async () => count <= (await this.records(topic)).length,
      `${count} in ${topic}`,
    );
  }

  /** A rejection counts as not yet. */
  async until(holds: () => Promise<boolean>, what = `${holds}`): Promise<void> {
    const deadlineMs = this.#ports.clock.monotonicMs() + 180_000;
    while (!(await holds().catch(() => false))) {
      if (deadlineMs < this.#ports.clock.monotonicMs())
        throw new RangeError(`not in time: ${what}`);
      await this.pause(500);
    }
  }

  pause(delayMs: number): Promise<void> {
    return sleep(this.#ports.scheduler, delayMs);
  }
}
