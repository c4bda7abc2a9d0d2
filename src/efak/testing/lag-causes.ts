import { sleep } from '../../base/scheduler.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { GroupAdmin } from '../../kafka/client/admin/group-admin.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import type { GroupStatus } from '../collect/group-diagnosis.ts';

/** The staged groups, with what EFAK has to say about each. */
export const stagedStatuses = {
  billing: 'slow',
  search: 'stuck',
  fraud: 'hot-partition',
  mailer: 'rebalancing',
  reports: 'stopped',
  shipping: 'catching-up',
  readers: 'up-to-date',
  // Only a transaction marker follows its last record.
  ledger: 'up-to-date',
  audit: 'idle',
} as const satisfies Readonly<Record<string, GroupStatus>>;

/** The consumer of `search` fails on this record of `orders`, again and again. */
export const poison = { partition: 1, offset: 20 };

/** Records per second of each partition. */
const writes = { orders: [20, 20, 20], clicks: [120, 4, 4] };
const backlog = 10_000;

/** Runs producers and consumers that lag for different reasons, in virtual or in real time. */
export class LagStage {
  readonly #ports: ClientPorts;
  readonly #settings: Readonly<Record<string, string>>;
  readonly #stop = new AbortController();
  readonly #running: Promise<void>[] = [];

  constructor(ports: ClientPorts, bootstrap: string) {
    this.#ports = ports;
    this.#settings = { 'bootstrap.servers': bootstrap };
  }

  async start(): Promise<void> {
    await this.#prepare();
    this.#running.push(
      this.#write(),
      this.#read('billing', 'orders', { perSecond: 30 }),
      this.#read('search', 'orders', { isPoisoned: true }),
      this.#read('fraud', 'clicks', { perSecond: 40 }),
      this.#read('fraud', 'clicks', { perSecond: 40 }),
      this.#read('shipping', 'parcels', { perSecond: 30 }),
      this.#read('readers', 'orders', {}),
      this.#read('ledger', 'payments', { commitsNothing: true }),
      this.#read('mailer', 'orders', { perSecond: 5 }),
      this.#crashAgainAndAgain(),
    );
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#running);
  }

  async #prepare(): Promise<void> {
    const admin = Admin.create(this.#ports, this.#settings);
    for (const [name, partitionCount] of Object.entries({
      orders: 3,
      clicks: 3,
      parcels: 1,
      payments: 1,
    })) {
      await admin.createTopic({ name, partitionCount, replicationFactor: 1, configs: {} });
    }
    const producer = new Producer(this.#ports, { ...this.#settings, 'transactional.id': 'stage' });
    await producer.initTransactions();
    producer.beginTransaction();
    const topics = ['payments', ...Array.from({ length: backlog }, () => 'parcels')];
    await Promise.all(
      topics.map((topic, index) => producer.sendAndWait({ topic, value: orderOf(index) })),
    );
    await producer.commitTransaction();
    await producer.close();
    const groups = new GroupAdmin(admin);
    await groups.alterOffsets('reports', [{ topic: 'orders', partition: 0, offset: 0 }]);
    for (const group of ['ledger', 'audit'])
      await groups.alterOffsets(group, [{ topic: 'payments', partition: 0, offset: 1 }]);
    admin.close();
  }

  async #write(): Promise<void> {
    const producer = new Producer(this.#ports, this.#settings);
    const places = Object.entries(writes).flatMap(([topic, rates]) =>
      rates.flatMap((rate, partition) =>
        Array.from({ length: rate / 4 }, () => ({ topic, partition })),
      ),
    );
    for (let count = 0; !this.#stop.signal.aborted; count += places.length) {
      const key = (index: number) => new TextEncoder().encode(`table-${index % 20}`);
      const sent = places.map((place, index) =>
        producer.sendAndWait({ ...place, key: key(index), value: orderOf(count + index) }),
      );
      await Promise.all([...sent, this.#pause(250)]);
    }
    await producer.close();
  }

  /** A member that leaves and joins again every few seconds. */
  async #crashAgainAndAgain(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      await this.#read('mailer', 'orders', { perSecond: 5, forMs: 5_000 });
      await this.#pause(3_000);
    }
  }

  async #read(group: string, topic: string, habits: Habits): Promise<void> {
    const { perSecond, isPoisoned, commitsNothing, forMs = Infinity } = habits;
    const consumer = new Consumer(this.#ports, {
      ...this.#settings,
      'group.id': group,
      'auto.offset.reset': 'earliest',
      'enable.auto.commit': String(!commitsNothing),
      'auto.commit.interval.ms': '2000',
      'heartbeat.interval.ms': '1000',
      'max.poll.records': perSecond === undefined ? '500' : '10',
    });
    consumer.subscribe([topic]);
    const untilMs = this.#ports.clock.monotonicMs() + forMs;
    while (!this.#stop.signal.aborted && this.#ports.clock.monotonicMs() < untilMs) {
      let count = 0;
      for (const { partition, records } of await consumer.poll(500)) {
        count += records.length;
        const hasFailed =
          isPoisoned &&
          partition === poison.partition &&
          records.some(({ offset }) => offset === poison.offset);
        if (hasFailed) consumer.seek({ topic, partition }, poison.offset);
      }
      await this.#pause(perSecond === undefined ? 200 : (1_000 * count) / perSecond);
    }
    await consumer.close();
  }

  #pause(ms: number): Promise<void> {
    return sleep(this.#ports.scheduler, ms, this.#stop.signal);
  }
}

interface Habits {
  /** Undefined: as fast as the records come. */
  readonly perSecond?: number;
  readonly isPoisoned?: boolean;
  readonly commitsNothing?: boolean;
  readonly forMs?: number;
}

function orderOf(order: number): Uint8Array {
  const item = ['green tea', 'coffee', 'jasmine tea', 'water'][order % 4];
  return new TextEncoder().encode(
    JSON.stringify({ order, item, cups: 1 + (order % 3), paid: true }),
  );
}
