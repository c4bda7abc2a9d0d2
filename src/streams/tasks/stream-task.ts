import type { TopicPartition } from '../../client/connection/topic-partition.ts';
import { StreamsException } from '../records/exceptions.ts';
import { Headers } from '../records/headers.ts';
import { Record } from '../records/record.ts';
import type { StateStore, StoreChange } from '../state/state-store.ts';
import type { TaskId } from '../state/task-id.ts';
import type { Punctuator } from '../topology/processor.ts';
import { decodeCommitMetadata, encodeCommitMetadata } from './commit-metadata.ts';
import type { Edge } from './node-context.ts';
import { ProcessorGraph } from './processor-graph.ts';
import { type RawRecord, SourceQueue } from './source-queue.ts';
import { TaskContext, type TaskEnvironment } from './task-context.ts';
import type { SubTopologyPlan, TopologyPlan } from './task-plan.ts';
import { WaitForRecords } from './wait-for-records.ts';

export interface SourceOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** An encoded `CommitMetadata`. */
  readonly metadata: string;
}

const noHeaders = new Headers();

/** Makes the stores of a sub-topology. */
function makeStores({ builder }: TopologyPlan, { storeNames }: SubTopologyPlan) {
  return storeNames.flatMap((name) => {
    const definition = builder.stores.get(name) ?? builder.globalStores.get(name);
    return definition === undefined ? [] : [[name, definition.builder.build()] as const];
  });
}

/**
 * Processes one partition of a sub-topology, with its processors, stores and waiting records. All
 * calls are synchronous, so records are processed one at a time.
 */
export class StreamTask {
  readonly id: TaskId;
  /** The changelog topics, by store. Stores without one are missing. */
  readonly changelogs: ReadonlyMap<string, string>;
  readonly #context: TaskContext;
  readonly #graph: ProcessorGraph;
  readonly #queues: readonly SourceQueue[];
  readonly #committed = new Map<SourceQueue, number>();
  readonly #waitForRecords: WaitForRecords | undefined;
  #isRunning = false;

  /** `hasPartition` tells whether a topic has this task's partition. */
  constructor(
    plan: TopologyPlan,
    own: SubTopologyPlan,
    options: {
      readonly id: TaskId;
      readonly environment: TaskEnvironment;
      readonly hasPartition: (topic: string) => boolean;
      /** The number of records that the consumer still has to read. Undefined: not known yet. */
      readonly lagOf?: (partition: TopicPartition) => number | undefined;
    },
  ) {
    const { id, environment, hasPartition, lagOf } = options;
    this.id = id;
    this.changelogs = own.changelogs;
    const context = new TaskContext(id, environment, own.changelogs);
    this.#context = context;
    for (const [name, store] of makeStores(plan, own)) context.stores.set(name, store);
    this.#graph = new ProcessorGraph(own.subTopology, context, (topic) =>
      plan.topicOnCluster(topic),
    );
    this.#queues = [...own.sources].flatMap(([topic, definition]) => {
      const entry = this.#graph.sources.get(definition);
      const place = { topic, partition: id.partition() };
      return entry === undefined || !hasPartition(topic)
        ? []
        : new SourceQueue(place, entry, context);
    });
    if (lagOf !== undefined && 1 < this.#queues.length) {
      const { settings, clock } = environment;
      this.#waitForRecords = new WaitForRecords(lagOf, clock, settings.maxTaskIdleMs);
    }
    for (const store of context.stores.values()) store.init(context);
  }

  get isCommitRequested(): boolean {
    return this.#context.isCommitRequested;
  }

  /** Restores a record from the changelog. Must be called before `start`. */
  restore(storeName: string, change: StoreChange): void {
    this.#context.restoreCallbacks.get(storeName)?.(change);
  }

  /** The offset of a store's changelog from which the disk lacks changes. Undefined: all of them. */
  restoredPosition(storeName: string): number | undefined {
    return this.#context.disk?.position(storeName);
  }

  /** Deletes a store on disk, because its changelog does not continue it. */
  clearStore(storeName: string): void {
    this.#context.disk?.clear(storeName);
  }

  /** Writes the restored changes of a store to its disk when there are many. */
  saveRestored(storeName: string, position: number): void {
    this.#context.disk?.save((name) => (name === storeName ? position : undefined), false);
  }

  /**
   * Writes the stores to their disk if many changes are new, or if this is the last call. Must be called after a
   * commit. `positionOf` returns the offset after the last record that was written to a changelog.
   */
  save(positionOf: (partition: TopicPartition) => number | undefined, isLast = false): void {
    const partition = this.id.partition();
    this.#context.disk?.save((name) => {
      const topic = this.changelogs.get(name) ?? '';
      // A table's own topic can be its changelog.
      const source = this.#queueOf(topic, partition);
      return source === undefined ? positionOf({ topic, partition }) : source.nextOffset;
    }, isLast);
  }

  store(name: string): unknown {
    return this.#context.stores.get(name);
  }

  stores(): ReadonlyMap<string, StateStore> {
    return this.#context.stores;
  }

  /** Initializes the processors. The stores must be restored. Stream time continues from `committed`. */
  start(committed: readonly SourceOffset[] = []): void {
    for (const each of committed) this.#continueFrom(each);
    this.#guard('init', () => this.#graph.init(this.#context));
    this.#isRunning = true;
  }

  /** The ways between the processors, with what has passed there. */
  get edges(): readonly Edge[] {
    return this.#graph.edges;
  }

  get partitions(): readonly { readonly topic: string; readonly partition: number }[] {
    return this.#queues;
  }

  /** Returns false if the partition does not belong to this task. */
  addRecords(topic: string, partition: number, records: readonly RawRecord[]): boolean {
    const queue = this.#queueOf(topic, partition);
    queue?.add(records);
    return queue !== undefined;
  }

  waitingRecords(topic: string, partition: number): number {
    return this.#queueOf(topic, partition)?.size ?? 0;
  }

  /** Processes the waiting record with the lowest timestamp. Returns false if there is none. */
  process(): boolean {
    if (this.#waitForRecords?.isNeeded(this.#queues) === true) return false;
    const queue = this.#nextQueue();
    const head = queue?.peek();
    if (queue === undefined || head === undefined) return false;
    const { topic, partition, offset, timestamp, headers, key, value } = head;
    const context = this.#context;
    context.streamTimeMs = Math.max(context.streamTimeMs, timestamp);
    context.recordContext = { topic, partition, offset, timestamp, headers };
    // As `#guard`, without a new function for each record.
    try {
      context.currentNode = queue.source.name;
      queue.source.context.forward(new Record(key, value, timestamp, headers));
    } catch (error) {
      throw this.#locate('process', error);
    } finally {
      context.recordContext = null;
    }
    queue.take();
    return true;
  }

  /** Runs stream-time punctuators that are due. Returns true if there were any. */
  punctuateStreamTime(): boolean {
    const { streamTimeMs, streamTimePunctuations } = this.#context;
    if (streamTimeMs < 0 || !streamTimePunctuations.isDue(streamTimeMs)) return false;
    return streamTimePunctuations.run(streamTimeMs, this.#punctuator(streamTimeMs));
  }

  /** Runs wall-clock punctuators that are due. Returns true if there were any. */
  punctuateSystemTime(): boolean {
    const nowMs = this.#context.environment.clock.nowMs();
    return this.#context.systemTimePunctuations.run(nowMs, this.#punctuator(nowMs));
  }

  /** When the next wall-clock punctuator is due. */
  get nextPunctuationMs(): number | undefined {
    return this.#context.systemTimePunctuations.nextAtMs;
  }

  /** Flushes the stores' caches, which may forward records and write to topics. */
  flush(): void {
    this.#guard('flush', () => {
      for (const store of this.#context.stores.values()) store.flush();
    });
    this.#context.isCommitRequested = false;
  }

  /**
   * Returns the offsets to commit: the next offset of each partition that has advanced since the
   * last commit.
   */
  uncommittedOffsets(): readonly SourceOffset[] {
    return this.#queues.flatMap((queue) => {
      const { topic, partition, partitionTimeMs, nextOffset: offset } = queue;
      if (offset === undefined || offset === this.#committed.get(queue)) return [];
      const metadata = encodeCommitMetadata({
        partitionTimeMs,
        emittedMs: this.#context.emittedMs,
      });
      return { topic, partition, offset, metadata };
    });
  }

  markCommitted(offsets: readonly SourceOffset[]): void {
    for (const { topic, partition, offset } of offsets) {
      const queue = this.#queueOf(topic, partition);
      if (queue !== undefined) this.#committed.set(queue, offset);
    }
  }

  close(): void {
    if (this.#isRunning) this.#guard('close', () => this.#graph.close());
    this.#isRunning = false;
    for (const store of this.#context.stores.values()) store.close();
    this.#context.disk?.close();
  }

  #continueFrom({ topic, partition, metadata }: SourceOffset): void {
    const queue = this.#queueOf(topic, partition);
    if (queue === undefined) return;
    const context = this.#context;
    const { partitionTimeMs, emittedMs } = decodeCommitMetadata(metadata);
    queue.partitionTimeMs = partitionTimeMs;
    context.streamTimeMs = Math.max(context.streamTimeMs, partitionTimeMs);
    for (const [name, timeMs] of emittedMs) {
      context.emittedMs.set(name, Math.max(timeMs, context.emittedMs.get(name) ?? timeMs));
    }
  }

  #queueOf(topic: string, partition: number): SourceQueue | undefined {
    return this.#queues.find((queue) => queue.topic === topic && queue.partition === partition);
  }

  #nextQueue(): SourceQueue | undefined {
    let chosen: SourceQueue | undefined;
    let earliest = Number.POSITIVE_INFINITY;
    for (const queue of this.#queues) {
      const timestamp = queue.peek()?.timestamp ?? Number.POSITIVE_INFINITY;
      if (earliest <= timestamp) continue;
      earliest = timestamp;
      chosen = queue;
    }
    return chosen;
  }

  #punctuator(timestamp: number) {
    return (nodeName: string, punctuator: Punctuator) => {
      this.#context.recordContext = {
        topic: '',
        partition: -1,
        offset: -1,
        timestamp,
        headers: noHeaders,
      };
      this.#context.currentNode = nodeName;
      this.#guard('punctuate', () => punctuator(timestamp));
    };
  }

  /** Runs `work` and adds the processor's name to an error of the program. */
  #guard(step: string, work: () => void): void {
    try {
      work();
    } catch (error) {
      throw this.#locate(step, error);
    } finally {
      this.#context.recordContext = null;
    }
  }

  #locate(step: string, error: unknown): StreamsException {
    const { currentNode, recordContext: at } = this.#context;
    const place =
      at === null || at.topic === ''
        ? ''
        : `, topic=${at.topic}, partition=${at.partition}, offset=${at.offset}`;
    const reason = error instanceof Error ? error.message : String(error);
    return new StreamsException(
      `Exception caught in ${step}. taskId=${this.id}, processor=${currentNode}${place}: ${reason}`,
      { cause: error },
    );
  }
}
