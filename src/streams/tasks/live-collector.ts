import {
  BrokerError,
  ClientError,
  TimeoutError,
} from '../../kafka/client/connection/client-errors.ts';
import type { ConsumerGroupMetadata } from '../../kafka/client/connection/group-coordinator-client.ts';
import type { TopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import type { Producer } from '../../kafka/client/producer/producer.ts';
import type { SendCallback } from '../../kafka/client/producer/producer-batch.ts';
import type { ProducerRecord } from '../../kafka/client/producer/producer-record.ts';
import type { RecordHeader } from '../../kafka/protocol/records/record-iterator.ts';
import { copyBytes } from '../records/byte-formats.ts';
import { StreamsException, TaskMigratedException } from '../records/exceptions.ts';
import { isPromise } from '../records/promises.ts';
import {
  DefaultProductionExceptionHandler,
  type ProductionExceptionHandler,
} from './exception-handlers.ts';
import type { MetricReading } from './metrics.ts';
import { OutputBacklog } from './output-backlog.ts';
import type { OutputRecord, RecordCollector } from './record-collector.ts';
import type { SourceOffset } from './stream-task.ts';

/** With these errors, this thread's tasks or its transactional id belong to another instance. */
const migratedCodes: ReadonlySet<string> = new Set([
  'FENCED_INSTANCE_ID',
  'ILLEGAL_GENERATION',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_PRODUCER_ID_MAPPING',
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'PRODUCER_FENCED',
  'REBALANCE_IN_PROGRESS',
  'UNKNOWN_MEMBER_ID',
  'UNKNOWN_PRODUCER_ID',
]);

const abortTimeoutMs = 5000;

/**
 * Writes the output of a thread's tasks to Kafka, with its own producer. The next call of `check`
 * reports errors. After a TaskMigratedException, only `close` may be called.
 */
export class LiveCollector implements RecordCollector {
  readonly #producer: Producer;
  readonly #isTransactional: boolean;
  /** Partition counts of the topics whose sinks have a partitioner. */
  readonly #partitionCounts = new Map<string, number>();
  /** Records that wait for the producer or for a partition count, in order. `ready` sends them. */
  readonly #backlog = new OutputBacklog();
  /** The open calls of the production exception handler. */
  readonly #decisions = new Set<Promise<void>>();
  #isInTransaction = false;
  #error: Error | undefined;
  readonly #handler: ProductionExceptionHandler;
  readonly #hasOwnHandler: boolean;
  /** Used for all records if the application has no production exception handler. */
  readonly #onSent: SendCallback = ({ topic, error }) => {
    if (error !== undefined)
      this.#fail(`Error encountered sending record to topic ${topic}`, error);
  };

  /** Only used if the application has stores on disk: the offset after the last record of each partition. */
  readonly #positions = new Map<string, number[]>();
  /** The records of a batch are acknowledged in a row. */
  #acknowledged = { topic: '', positions: [] as number[] };
  readonly #onSentWithPosition: SendCallback = (outcome, index, context) => {
    const { topic, partition, baseOffset, error } = outcome;
    if (error !== undefined) return this.#onSent(outcome, index, context);
    if (baseOffset < 0) return;
    if (this.#acknowledged.topic !== topic) {
      this.#acknowledged = { topic, positions: this.#positions.get(topic) ?? [] };
      this.#positions.set(topic, this.#acknowledged.positions);
    }
    this.#acknowledged.positions[partition] = baseOffset + index + 1;
  };
  readonly #callback: SendCallback;

  constructor(producer: Producer, handler: ProductionExceptionHandler, keepsPositions: boolean) {
    this.#callback = keepsPositions ? this.#onSentWithPosition : this.#onSent;
    this.#producer = producer;
    this.#handler = handler;
    this.#hasOwnHandler = handler.handle !== DefaultProductionExceptionHandler.prototype.handle;
    this.#isTransactional = producer.config.transactionalId !== null;
  }

  /** Fences an earlier producer with the same transactional id. Call it before the first record. */
  async init(): Promise<void> {
    if (this.#isTransactional) await this.#producer.initTransactions();
  }

  /** Never blocks. A burst that the producer cannot take waits until `ready` is called. */
  send(record: OutputRecord): void {
    if (this.isReady && !this.#lacksPartitionCount(record)) this.#send(record);
    else this.#backlog.add(record);
  }

  /** The offset after the last acknowledged record. Undefined if there was none. */
  positionOf({ topic, partition }: TopicPartition): number | undefined {
    return this.#positions.get(topic)?.[partition];
  }

  metrics(): readonly MetricReading[] {
    return this.#producer.metrics();
  }

  /** True if more records can be sent without waiting. */
  get isReady(): boolean {
    return this.#backlog.isEmpty && this.#producer.isReady;
  }

  /** Sends the waiting records as fast as the producer takes them. Rejects with StreamsException. */
  async ready(): Promise<void> {
    while (!this.#backlog.isEmpty) {
      const record = this.#backlog.peek();
      if (this.#lacksPartitionCount(record)) await this.#countPartitions(record.topic);
      if (!this.#producer.isReady) await this.#producer.ready();
      this.check();
      this.#send(record);
      this.#backlog.removeFirst();
    }
    await this.#producer.ready();
    this.check();
  }

  /** Waits until all records are acknowledged. Rejects with StreamsException if one failed. */
  async flush(): Promise<void> {
    if (!this.#backlog.isEmpty) await this.ready();
    this.#backlog.shrink();
    await this.#producer.flush();
    await Promise.all(this.#decisions);
    // Topics may grow. The producer has current metadata, so counting again is cheap.
    for (const topic of this.#partitionCounts.keys()) await this.#countPartitions(topic);
    this.check();
  }

  /** Throws StreamsException if a record could not be written. */
  check(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  /**
   * Commits offsets and all records since the last commit in one transaction. The coordinator
   * rejects offsets of a consumer that has lost its partitions (KIP-447). Rejects with
   * StreamsException.
   */
  async commitTransaction(
    offsets: readonly SourceOffset[],
    group: ConsumerGroupMetadata,
  ): Promise<void> {
    if (offsets.length === 0 && !this.#isInTransaction) return;
    try {
      this.#begin();
      await this.#producer.sendOffsetsToTransaction(offsets, group);
      await this.#producer.commitTransaction();
    } catch (error) {
      throw commitFailure(error);
    }
    this.#isInTransaction = false;
  }

  /** Drops unsent records. Aborts an open transaction, because readers would wait for its timeout. */
  async close(): Promise<void> {
    await this.#producer.close(this.#isInTransaction ? abortTimeoutMs : 0);
  }

  /** Ends all waiting for the broker. An open transaction is left to its timeout. */
  abandon(): Promise<void> {
    return this.#producer.close(0);
  }

  #send(output: OutputRecord): void {
    if (this.#error !== undefined) return;
    const partition =
      output.partition ?? output.choosePartition?.(this.#partitionCounts.get(output.topic) ?? 0);
    const record = new SentRecord(output, partition ?? undefined);
    try {
      this.#begin();
      const callback = this.#hasOwnHandler ? this.#callbackFor(record) : this.#callback;
      if (!this.#producer.send(record, callback)) record.copyBytes();
    } catch (error) {
      // The open transaction has failed. The next call of `check` reports it.
      if (!(error instanceof ClientError)) throw error;
      this.#fail(`Cannot write to topic ${record.topic}`, error);
    }
  }

  #callbackFor(record: SentRecord): SendCallback {
    record.copyBytes();
    return (outcome, index, context) => {
      const { error } = outcome;
      if (error === undefined || isMigration(error)) return this.#callback(outcome, index, context);
      const decision = this.#askHandler(record, error).finally(() =>
        this.#decisions.delete(decision),
      );
      this.#decisions.add(decision);
    };
  }

  async #askHandler(record: ProducerRecord, error: Error): Promise<void> {
    try {
      const response = this.#handler.handle(record, error);
      if ((isPromise(response) ? await response : response) === 'CONTINUE') return;
      this.#fail(`Error encountered sending record to topic ${record.topic}`, error);
    } catch (cause) {
      this.#error ??= new StreamsException(`The production exception handler failed: ${cause}`, {
        cause,
      });
    }
  }

  #begin(): void {
    if (this.#isTransactional && !this.#isInTransaction) this.#producer.beginTransaction();
    this.#isInTransaction = this.#isTransactional;
  }

  #fail(what: string, error: Error): void {
    const advice = isMissingTopic(error) ? ' The topic does not exist. Create it.' : '';
    const message = `${what}: ${error.message}${advice}`;
    this.#error ??= isMigration(error)
      ? new TaskMigratedException(message, { cause: error })
      : new StreamsException(message, { cause: error });
  }

  #lacksPartitionCount({ topic, choosePartition }: OutputRecord): boolean {
    return choosePartition !== undefined && !this.#partitionCounts.has(topic);
  }

  async #countPartitions(topic: string): Promise<void> {
    try {
      const { partitions } = await this.#producer.partitionsFor(topic);
      this.#partitionCounts.set(topic, partitions.length);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      this.#fail(`Cannot write to topic ${topic}`, error);
    }
  }
}

/**
 * Not an object literal. V8 sometimes decides to put all objects of a literal into the old generation.
 * Their keys and values then stay until a full collection, which takes 100 MB more in a cache flush.
 */
class SentRecord implements ProducerRecord {
  declare readonly topic: string;
  declare key: Uint8Array | null;
  declare value: Uint8Array | null;
  declare readonly headers: readonly RecordHeader[];
  declare readonly partition: number | undefined;
  declare readonly timestamp: number | undefined;

  constructor(
    { topic, key, value, headers, timestamp }: OutputRecord,
    partition: number | undefined,
  ) {
    this.topic = topic;
    this.key = key;
    this.value = value;
    this.headers = headers.toArray();
    this.partition = partition;
    this.timestamp = timestamp ?? undefined;
  }

  /** Must be called if the record is needed after `send`, because serializers may reuse their arrays. */
  copyBytes(): void {
    this.key = copyBytes(this.key);
    this.value = copyBytes(this.value);
  }
}

/** Converts the error of a commit to a TaskMigratedException if another member may have the tasks. */
export function commitFailure(error: unknown): unknown {
  if (!(error instanceof Error) || !isMigration(error)) return error;
  return new TaskMigratedException(`The commit was refused: ${error.message}`, { cause: error });
}

/** Returns true also for timeouts: the commit may or may not have succeeded, so the state must be restored. */
function isMigration(error: Error): boolean {
  if (error instanceof TimeoutError) return !isMissingTopic(error);
  if (error instanceof BrokerError) return migratedCodes.has(error.code);
  return error.cause instanceof Error && isMigration(error.cause);
}

/** True if the broker has denied the topic until the timeout. Java 3.9 also fails then (KAFKA-16508). */
function isMissingTopic({ cause }: Error): boolean {
  return cause instanceof BrokerError && cause.code === 'UNKNOWN_TOPIC_OR_PARTITION';
}
