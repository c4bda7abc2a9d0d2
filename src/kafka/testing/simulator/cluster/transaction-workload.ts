import { type Random, randomBelow } from '../../../../base/random.ts';
import { Admin } from '../../../client/admin/admin.ts';
import { ClientError } from '../../../client/connection/client-errors.ts';
import { Consumer } from '../../../client/consumer/consumer.ts';
import { Producer } from '../../../client/producer/producer.ts';
import { type ClusterWorld, orders } from './cluster-world.ts';
import { TransactionLedger } from './transaction-ledger.ts';
import type { Workload } from './workload.ts';

const PRODUCERS = 2;
const groupId = 'books';
const text = (value: string) => new TextEncoder().encode(value);

/** A producer's process. A new process with the same transactional id turns it into a zombie. */
interface Teller {
  readonly id: number;
  readonly producer: Producer;
  isReady: boolean;
}

/**
 * Producers whose transactions cover several partitions and a group's offsets, and a consumer that
 * checks that they are atomic.
 */
export class TransactionWorkload implements Workload {
  readonly #world: ClusterWorld;
  readonly #random: Random;
  readonly #admin: Admin;
  readonly #ledger: TransactionLedger;
  /** The number of the next transaction, by producer. */
  readonly #next = new Map<number, number>();
  #isOn = true;
  #running = 0;
  #zombies = 0;

  constructor(world: ClusterWorld) {
    this.#world = world;
    this.#random = world.random;
    this.#ledger = new TransactionLedger(world.report);
    const properties = { ...this.#common(), 'default.api.timeout.ms': '20000' };
    this.#admin = Admin.create(world.client('admin'), properties);
  }

  get unsettledCount(): number {
    return this.#running;
  }

  get counts(): Readonly<Record<string, number>> {
    const { committedCount, abortedCount, shownCount } = this.#ledger;
    return {
      committed: committedCount,
      aborted: abortedCount,
      zombies: this.#zombies,
      read: shownCount,
    };
  }

  createTopic(): Promise<void> {
    const { topic: name, partitionCount } = orders;
    const configs = { 'min.insync.replicas': '2' };
    return this.#admin.createTopic({ name, partitionCount, replicationFactor: 3, configs });
  }

  start(): void {
    for (let id = 1; id <= PRODUCERS; id++) this.#run(`producer ${id}`, () => this.#produceOn(id));
    this.#run('the reader', () => this.#readOn());
  }

  stop(): void {
    this.#isOn = false;
  }

  async writeOnce(): Promise<void> {
    const teller = this.#tellerOf(PRODUCERS + 1);
    await teller.producer.initTransactions();
    await this.#transact(teller, true);
    await teller.producer.close();
  }

  async readAll(): Promise<void> {
    const partitions = Array.from({ length: orders.partitionCount }, (_, partition) => ({
      topic: orders.topic,
      partition,
    }));
    // Transactions of stopped producers end when they time out.
    const ends = await this.#stableEnds(partitions);
    const consumer = this.#consumer('last-reader');
    consumer.assign(partitions);
    consumer.seekTo('earliest');
    const records: { name: string; index: number }[] = [];
    while (!ends.every((end) => end.offset <= (consumer.position(end) ?? 0))) {
      for (const { records: read } of await consumer.poll(1000)) {
        records.push(...read.map(({ value }) => parse(value)));
      }
    }
    this.#ledger.readAll(records);
    for (let id = 1; id <= PRODUCERS; id++) {
      const own = records.filter(({ name }) => name.startsWith(`${id}/`));
      const last = Math.max(-1, ...own.map(({ name }) => Number(name.split('/')[1])));
      const [found] = await consumer.committed([partitionOf(id)]);
      this.#ledger.readOffset(last, found?.offset ?? -1, `producer ${id}`);
    }
    await consumer.close();
  }

  dispose(): void {
    this.#admin.close();
  }

  async #stableEnds(partitions: readonly { topic: string; partition: number }[]) {
    const asked = partitions.map((each) => ({ ...each, timestamp: -1 }));
    for (;;) {
      const stable = await this.#admin.listOffsets(asked, 'read_committed');
      const all = await this.#admin.listOffsets(asked);
      if (stable.every(({ offset }, index) => offset === all[index]?.offset)) return stable;
      await this.#pause(500);
    }
  }

  #run(name: string, work: () => Promise<void>): void {
    this.#running++;
    work()
      .catch((error: unknown) => this.#world.theorems.fault.hasFailed(name, error))
      .finally(() => {
        this.#running--;
      });
  }

  async #produceOn(id: number): Promise<void> {
    let teller = this.#tellerOf(id);
    while (this.#isOn) {
      try {
        if (!teller.isReady) await teller.producer.initTransactions();
        teller.isReady = true;
        await this.#transact(teller, this.#below(3) !== 0);
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        // Kafka's documentation says: if a transaction cannot be aborted, close the producer.
        teller.producer.close(0).catch(() => undefined);
        teller = this.#tellerOf(id);
      }
      if (this.#below(10) === 0) teller = this.#replace(teller);
      await this.#pause(20 + this.#below(300));
    }
    await teller.producer.close(0);
  }

  /**
   * Starts a new process with the same transactional id, while the old one still tries to use it.
   */
  #replace(zombie: Teller): Teller {
    this.#zombies++;
    this.#world.story.tell(`producer ${zombie.id} is replaced, and goes on as a zombie`);
    this.#run('a zombie', async () => {
      try {
        if (zombie.isReady) await this.#transact(zombie, true);
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
      }
      await zombie.producer.close(0);
    });
    return this.#tellerOf(zombie.id);
  }

  async #transact({ id, producer }: Teller, isCommit: boolean): Promise<void> {
    const number = this.#next.get(id) ?? 0;
    this.#next.set(id, number + 1);
    const name = `${id}/${number}`;
    const recordCount = 1 + this.#below(4);
    this.#ledger.begin(name, recordCount);
    producer.beginTransaction();
    for (let index = 0; index < recordCount; index++) {
      const partition = this.#below(orders.partitionCount);
      producer.send({ topic: orders.topic, partition, value: text(`${name}/${index}`) });
      if (this.#below(3) === 0) await this.#pause(this.#below(200));
    }
    const offsets = [{ ...partitionOf(id), offset: number }];
    const group = { groupId, generationId: -1, memberId: '', groupInstanceId: null };
    await producer.sendOffsetsToTransaction(offsets, group);
    if (isCommit) {
      this.#ledger.committing(name);
      await producer.commitTransaction();
      this.#ledger.committed(name);
    } else {
      await producer.abortTransaction();
      this.#ledger.aborted(name);
    }
  }

  async #readOn(): Promise<void> {
    const consumer = this.#consumer('reader');
    const partitions = Array.from({ length: orders.partitionCount }, (_, partition) => ({
      topic: orders.topic,
      partition,
    }));
    consumer.assign(partitions);
    consumer.seekTo('earliest');
    while (this.#isOn) {
      try {
        for (const { records } of await consumer.poll(500)) {
          for (const { value } of records) this.#ledger.show(parse(value).name);
        }
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
      }
    }
    await consumer.close();
  }

  #consumer(machine: string): Consumer {
    return new Consumer(this.#world.client(machine), {
      ...this.#common(),
      'group.id': groupId,
      'enable.auto.commit': 'false',
      'isolation.level': 'read_committed',
    });
  }

  #tellerOf(id: number): Teller {
    const producer = new Producer(this.#world.client(`producer${id}`), {
      ...this.#common(),
      'transactional.id': `teller-${id}`,
      'transaction.timeout.ms': '8000',
      'delivery.timeout.ms': '20000',
      'max.block.ms': '20000',
    });
    return { id, producer, isReady: false };
  }

  #common() {
    return { 'bootstrap.servers': this.#world.bootstrap, 'request.timeout.ms': '5000' };
  }

  #pause(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.#world.scheduler.after(delayMs, resolve);
    });
  }

  #below(bound: number): number {
    return randomBelow(this.#random, bound);
  }
}

/** Each producer commits the offset of its own partition. */
function partitionOf(id: number) {
  return { topic: orders.topic, partition: id % orders.partitionCount };
}

function parse(value: Uint8Array | null): { readonly name: string; readonly index: number } {
  const [id = '', number = '', index = ''] = new TextDecoder()
    .decode(value ?? undefined)
    .split('/');
  return { name: `${id}/${number}`, index: Number(index) };
}
