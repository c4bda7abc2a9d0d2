import { expect, test } from 'vitest';
import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { VirtualClock } from '../../../base/host/virtual/virtual-clock.ts';
import { VirtualScheduler } from '../../../base/host/virtual/virtual-scheduler.ts';
import { silentLogger } from '../../../base/logger.ts';
import type { ErrorCode } from '../../protocol/error-codes.ts';
import type { StoredRecord } from '../runtime/coordinator-log.ts';
import { TransactionCoordinator } from './transaction-coordinator.ts';
import type { TransactionMarker } from './transaction-ports.ts';

const orders = { topic: 'orders', partition: 0 };
const invoices = { topic: 'invoices', partition: 3 };

/** A marker that is being sent to the partitions. The test calls `arrive` when they have it. */
interface SentMarker extends TransactionMarker {
  arrive(): void;
}

/** A coordinator with one partition. A test can start a new coordinator with the same log. */
class Lab {
  readonly clock = new VirtualClock();
  readonly scheduler = new VirtualScheduler(this.clock);
  readonly log: StoredRecord[];
  readonly markers: SentMarker[] = [];
  readonly coordinator: TransactionCoordinator;
  #lastProducerId: number;

  constructor(log: StoredRecord[] = [], firstProducerId = 1_000) {
    this.log = log;
    this.#lastProducerId = firstProducerId - 1;
    const ports = {
      clock: this.clock,
      scheduler: this.scheduler,
      random: new SeededRandom(1),
      logger: silentLogger,
      log: {
        partitionCount: 1,
        append(_: number, records: readonly StoredRecord[]) {
          log.push(...records);
          return { errorCode: 'NONE', committed: Promise.resolve<ErrorCode>('NONE') } as const;
        },
        async *read() {
          await undefined;
          for (const record of [...log]) {
            yield { kind: 'record', record, producerId: undefined } as const;
          }
        },
      },
    };
    const config = {
      transactionMaxTimeoutMs: 900_000,
      transactionalIdExpirationMs: 7_200_000,
      abortTimedOutIntervalMs: 10_000,
      removeExpiredIntervalMs: 3_600_000,
      isCurrentProducer: (known: number, epoch: number) => known === epoch,
      producerIds: {
        next: () => {
          this.#lastProducerId += 1;
          return Promise.resolve(this.#lastProducerId);
        },
      },
      markers: {
        write: (marker: TransactionMarker) =>
          new Promise<boolean>((resolve) => {
            this.markers.push({ ...marker, arrive: () => resolve(true) });
          }),
        dispose() {},
      },
    };
    this.coordinator = new TransactionCoordinator(ports, config, 1);
  }

  static async start(log?: StoredRecord[], firstProducerId?: number): Promise<Lab> {
    const lab = new Lab(log, firstProducerId);
    await lab.coordinator.onElection(0, 5);
    return lab;
  }

  async init(expected?: { producerId: number; producerEpoch: number }) {
    const init = { transactionalId: 'shop', timeoutMs: 60_000, expected };
    const outcome = await this.coordinator.initProducer(init);
    if (outcome.kind === 'error') return outcome.errorCode;
    return { transactionalId: 'shop', ...outcome.producer };
  }

  /** A producer that has initialised its transactions. */
  async producer() {
    const outcome = await this.init();
    if (typeof outcome === 'string') throw new TypeError(outcome);
    return outcome;
  }

  state() {
    return this.coordinator.queries.describe('shop').transactionState;
  }

  /** The newest marker arrives at its partitions. */
  async arrive(): Promise<void> {
    this.markers.at(-1)?.arrive();
    await this.scheduler.settle();
  }
}

test('a commit gets its response when it is decided, and completes when all partitions have the marker', async () => {
  const lab = await Lab.start();
  const producer = await lab.producer();
  expect(producer).toMatchObject({ producerId: 1_000, producerEpoch: 0 });
  expect(await lab.coordinator.addPartitions(producer, [orders])).toBe('NONE');
  expect(await lab.coordinator.addPartitions(producer, [orders, invoices])).toBe('NONE');
  expect(lab.state()).toBe('Ongoing');
  expect(await lab.coordinator.end(producer, true)).toBe('NONE');
  expect(lab.state()).toBe('PrepareCommit');
  expect(lab.markers).toMatchObject([
    { producerId: 1_000, producerEpoch: 0, isCommit: true, coordinatorEpoch: 5 },
  ]);
  expect(lab.markers[0]?.partitions).toEqual([orders, invoices]);
  expect(await lab.coordinator.addPartitions(producer, [orders])).toBe('CONCURRENT_TRANSACTIONS');
  await lab.arrive();
  expect(lab.state()).toBe('CompleteCommit');
});

test('a producer that repeats its request gets the same answer, the opposite one is refused', async () => {
  const lab = await Lab.start();
  const producer = await lab.producer();
  await lab.coordinator.addPartitions(producer, [orders]);
  await lab.coordinator.end(producer, true);
  expect(await lab.coordinator.end(producer, true)).toBe('CONCURRENT_TRANSACTIONS');
  await lab.arrive();
  expect(await lab.coordinator.end(producer, true)).toBe('NONE');
  expect(await lab.coordinator.end(producer, false)).toBe('INVALID_TXN_STATE');
});

test('a second producer with the same id aborts the open transaction and fences the first', async () => {
  const lab = await Lab.start();
  const first = await lab.producer();
  await lab.coordinator.addPartitions(first, [orders]);
  expect(await lab.init()).toBe('CONCURRENT_TRANSACTIONS');
  expect(lab.markers).toMatchObject([{ isCommit: false, producerEpoch: 1 }]);
  expect(await lab.init()).toBe('CONCURRENT_TRANSACTIONS');
  await lab.arrive();
  expect(await lab.init()).toMatchObject({ producerId: 1_000, producerEpoch: 2 });
  expect(await lab.coordinator.addPartitions(first, [orders])).toBe('PRODUCER_FENCED');
  expect(await lab.coordinator.end(first, true)).toBe('PRODUCER_FENCED');
  expect(lab.coordinator.verify(first)(orders)).toBe('PRODUCER_FENCED');
});

test('a transaction that is open for longer than its timeout is aborted', async () => {
  const lab = await Lab.start();
  const producer = await lab.producer();
  await lab.coordinator.addPartitions(producer, [orders]);
  await lab.scheduler.advance(60_000);
  expect(lab.state()).toBe('Ongoing');
  await lab.scheduler.advance(10_001);
  expect(lab.markers).toMatchObject([{ isCommit: false, producerEpoch: 1 }]);
  await lab.arrive();
  expect(lab.state()).toBe('CompleteAbort');
  expect(await lab.coordinator.end(producer, true)).toBe('PRODUCER_FENCED');
});

test('a new coordinator completes the transactions that the old one decided', async () => {
  const former = await Lab.start();
  const producer = await former.producer();
  await former.coordinator.addPartitions(producer, [orders]);
  await former.coordinator.end(producer, true);
  former.coordinator.onResignation(0);
  await former.arrive();
  expect(await former.coordinator.end(producer, true)).toBe('NOT_COORDINATOR');

  const successor = await Lab.start(former.log);
  expect(successor.markers).toMatchObject([{ isCommit: true, partitions: [orders] }]);
  await successor.arrive();
  expect(successor.state()).toBe('CompleteCommit');
  expect(await successor.coordinator.addPartitions(producer, [invoices])).toBe('NONE');
});

test('KIP-360: a producer that recovers from an error keeps its id, unless another has come', async () => {
  const lab = await Lab.start();
  const first = await lab.producer();
  const recovered = await lab.init(first);
  expect(recovered).toMatchObject({ producerId: 1_000, producerEpoch: 1 });
  // The response was lost, so the producer repeats the request with its old id and epoch.
  expect(await lab.init(first)).toEqual(recovered);
  await lab.producer();
  expect(await lab.init(first)).toBe('PRODUCER_FENCED');
});

test('a transactional id that no producer uses expires', async () => {
  const lab = await Lab.start();
  await lab.producer();
  await lab.scheduler.advance(7_199_999);
  expect(lab.state()).toBe('Empty');
  await lab.scheduler.advance(3_600_001);
  expect(lab.log.at(-1)?.value).toBeNull();
  expect(await lab.init()).toMatchObject({ producerId: 1_001, producerEpoch: 0 });
});

test('a timeout above the broker’s limit, an empty id and a foreign producer are refused', async () => {
  const lab = await Lab.start();
  const init = (transactionalId: string, timeoutMs: number) =>
    lab.coordinator.initProducer({ transactionalId, timeoutMs, expected: undefined });
  const refusal = (errorCode: string) => ({ kind: 'error', errorCode });
  expect(await init('shop', 900_001)).toEqual(refusal('INVALID_TRANSACTION_TIMEOUT'));
  expect(await init('', 60_000)).toEqual(refusal('INVALID_REQUEST'));
  const producer = await lab.producer();
  const foreign = { ...producer, producerId: 7 };
  expect(await lab.coordinator.addPartitions(foreign, [orders])).toBe(
    'INVALID_PRODUCER_ID_MAPPING',
  );
});
