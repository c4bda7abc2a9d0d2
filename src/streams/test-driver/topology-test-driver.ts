import { silentLogger } from '../../base/logger.ts';
import { IllegalArgumentException } from '../records/exceptions.ts';
import type { Deserializer, Serializer } from '../records/serde.ts';
import type { KeyValueStore, ValueAndTimestamp } from '../state/key-value-store.ts';
import { QueryableStoreTypes } from '../state/queryable-store-types.ts';
import type { ReadOnlyWindowStore } from '../state/read-only-stores.ts';
import type { StateStore } from '../state/state-store.ts';
import { TaskId } from '../state/task-id.ts';
import { ThreadCache } from '../state/thread-cache.ts';
import type { SessionStore, WindowStore } from '../state/window-store.ts';
import type { OutputRecord } from '../tasks/record-collector.ts';
import { StreamTask } from '../tasks/stream-task.ts';
import { readStreamsSettings, type StreamsProperties } from '../tasks/streams-config.ts';
import { type SubTopologyPlan, TopologyPlan } from '../tasks/task-plan.ts';
import { Topology } from '../topology/topology.ts';
import { plainKeyValueStore } from './plain-store.ts';
import { TestInputTopic, TestOutputTopic } from './test-topics.ts';

interface TaskWithTopics {
  readonly task: StreamTask;
  readonly topics: ReadonlySet<string>;
}

/** Forward final and unmatched results with every record instead of once a second. */
const withoutThrottle = {
  '__emit.interval.ms.kstreams.windowed.aggregation__': 0,
  '__emit.interval.ms.kstreams.outer.join.spurious.results.fix__': 0,
};

/**
 * Runs a topology without Kafka, one record at a time (org.apache.kafka.streams.TopologyTestDriver). Time
 * starts at 0 and moves only with `advanceWallClockTime`. As in Java, each record is followed by a commit, so
 * caches never hold updates back.
 */
export class TopologyTestDriver {
  readonly #own: TaskWithTopics;
  /** Fills the global tables. */
  readonly #global: TaskWithTopics;
  readonly #outputs = new Map<string, OutputRecord[]>();
  readonly #offsets = new Map<string, number>();
  #produced: OutputRecord[] = [];
  #nowMs: number;

  constructor(
    topology: Topology,
    properties: Partial<StreamsProperties> = {},
    initialWallClockTimeMs = 0,
  ) {
    this.#nowMs = initialWallClockTimeMs;
    const settings = readStreamsSettings({
      'application.id': 'dummy-topology-test-driver-app-id',
      ...withoutThrottle,
      ...properties,
    });
    const plan = new TopologyPlan(Topology.builderOf(topology), settings.applicationId, []);
    const environment = {
      settings,
      clock: { nowMs: () => this.#nowMs, monotonicMs: () => this.#nowMs },
      logger: silentLogger,
      collector: { send: (record: OutputRecord) => void this.#produced.push(record) },
      cache: new ThreadCache(settings.cacheMaxBytes),
      globalStores: new Map<string, StateStore>(),
      print: () => {},
    };
    const start = (part: SubTopologyPlan, globalStores: ReadonlyMap<string, StateStore>) => {
      const own = { ...environment, globalStores };
      const options = { id: new TaskId(0, 0), hasPartition: () => true, environment: own };
      const task = new StreamTask(plan, part, options);
      task.start();
      return { task, topics: new Set(part.sources.keys()) };
    };
    this.#global = start(plan.global(), new Map());
    this.#own = start(plan.whole(), this.#global.task.stores());
  }

  createInputTopic<K, V>(
    topic: string,
    keySerializer: Serializer<K>,
    valueSerializer: Serializer<V>,
    { startTimestampMs = 0, autoAdvanceMs = 0 } = {},
  ): TestInputTopic<K, V> {
    return new TestInputTopic(
      topic,
      (record) => this.#pipe(record),
      { key: keySerializer, value: valueSerializer },
      { startTimestampMs, autoAdvanceMs },
    );
  }

  createOutputTopic<K, V>(
    topic: string,
    keyDeserializer: Deserializer<K>,
    valueDeserializer: Deserializer<V>,
  ): TestOutputTopic<K, V> {
    const deserializers = { key: keyDeserializer, value: valueDeserializer };
    return new TestOutputTopic(topic, this.#outputOf(topic), deserializers);
  }

  /** Advances the wall clock and runs punctuators that become due. */
  advanceWallClockTime(byMs: number): void {
    this.#nowMs += byMs;
    this.#own.task.punctuateSystemTime();
    this.#own.task.flush();
    this.#processAll();
  }

  /** All topics to which the topology has written, including internal ones. */
  producedTopicNames(): ReadonlySet<string> {
    return new Set(this.#outputs.keys());
  }

  /** Returns a store's values without timestamps. Null if the store does not exist. */
  getKeyValueStore<K, V>(name: string): KeyValueStore<K, V> | null {
    return plainKeyValueStore(this.#store(name));
  }

  getTimestampedKeyValueStore<K, V>(name: string): KeyValueStore<K, ValueAndTimestamp<V>> | null {
    return this.#store(name) as KeyValueStore<K, ValueAndTimestamp<V>> | null;
  }

  /** Returns a read-only view without timestamps. Null if there is no such window store. */
  getWindowStore<K, V>(name: string): ReadOnlyWindowStore<K, V> | null {
    const store = this.getStateStore<object>(name);
    const type = QueryableStoreTypes.windowStore<K, V>();
    return store !== null && type.accepts(store) ? type.create(() => [store]) : null;
  }

  getTimestampedWindowStore<K, V>(name: string): WindowStore<K, ValueAndTimestamp<V>> | null {
    return this.getStateStore(name);
  }

  getSessionStore<K, V>(name: string): SessionStore<K, V> | null {
    return this.getStateStore(name);
  }

  getStateStore<S>(name: string): S | null {
    return this.#store(name) as S | null;
  }

  close(): void {
    this.#own.task.flush();
    this.#processAll();
    this.#own.task.close();
  }

  #store(name: string): unknown {
    return this.#own.task.store(name) ?? this.#global.task.store(name) ?? null;
  }

  #pipe(record: OutputRecord): void {
    const { topic } = record;
    if (!this.#own.topics.has(topic) && !this.#global.topics.has(topic)) {
      throw new IllegalArgumentException(`Unknown topic: ${topic}`);
    }
    this.#enqueue(record);
    this.#processAll();
  }

  #enqueue({ topic, key, value, timestamp, headers }: OutputRecord): void {
    const offset = this.#offsets.get(topic) ?? 0;
    this.#offsets.set(topic, offset + 1);
    const raw = {
      offset,
      timestamp: timestamp ?? this.#nowMs,
      key,
      value,
      headers: headers.toArray(),
    };
    this.#own.task.addRecords(topic, 0, [raw]);
    if (this.#global.task.addRecords(topic, 0, [raw])) this.#global.task.process();
  }

  #processAll(): void {
    this.#takeProduced();
    while (this.#own.task.process()) {
      this.#own.task.punctuateStreamTime();
      this.#own.task.flush();
      this.#takeProduced();
    }
  }

  /**
   * Collects the written records. Records for topics that the topology reads are processed next.
   */
  #takeProduced(): void {
    for (const record of this.#produced.splice(0)) {
      this.#outputOf(record.topic).push(record);
      this.#enqueue(record);
    }
  }

  #outputOf(topic: string): OutputRecord[] {
    const records = this.#outputs.get(topic) ?? [];
    this.#outputs.set(topic, records);
    return records;
  }
}
