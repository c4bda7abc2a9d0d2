import type { Disposable } from '../../base/disposable.ts';
import { randomUuid } from '../../base/random.ts';
import { sleep } from '../../base/scheduler.ts';
import { Admin } from '../../client/admin/admin.ts';
import { IllegalStateException, ShutdownRequestedException } from '../records/exceptions.ts';
import type { Serializer } from '../records/serde.ts';
import type { StoreQueryParameters } from '../state/queryable-store-types.ts';
import type { StateFolder } from '../state/state-database.ts';
import type { StreamPartitioner } from '../topology/processor.ts';
import { Topology } from '../topology/topology.ts';
import { GlobalTables } from './global-tables.ts';
import { countWaitingRecords, Pause } from './pause.ts';
import { queryStore } from './query-store.ts';
import { RepartitionPurger } from './repartition-purger.ts';
import type { StreamTask } from './stream-task.ts';
import { StreamThread } from './stream-thread.ts';
import {
  readStreamsSettings,
  type StreamsProperties,
  type StreamsSettings,
} from './streams-config.ts';
import type { StreamsHost } from './streams-host.ts';
import {
  type KeyQueryMetadata,
  type StreamsMetadata,
  StreamsMetadataState,
} from './streams-metadata.ts';
import { adminProperties, threadClients } from './thread-clients.ts';
import { type PreparedTopics, prepareTopics } from './topic-manager.ts';

/** The state of an application (KafkaStreams.State). */
export type StreamsState =
  | 'CREATED'
  | 'REBALANCING'
  | 'RUNNING'
  | 'PENDING_SHUTDOWN'
  | 'NOT_RUNNING'
  | 'PENDING_ERROR'
  | 'ERROR';

export type StateListener = (newState: StreamsState, oldState: StreamsState) => void;

/** How to react to an error that no other handler has handled. */
export type UncaughtExceptionResponse =
  | 'REPLACE_THREAD'
  | 'SHUTDOWN_CLIENT'
  | 'SHUTDOWN_APPLICATION';
export type StreamsUncaughtExceptionHandler = (error: unknown) => UncaughtExceptionResponse;

const logSource = 'org.apache.kafka.streams.KafkaStreams';

/**
 * Runs a topology on a cluster (org.apache.kafka.streams.KafkaStreams). Instances with the same
 * `application.id` share the work. Each host derives its `KafkaStreams` from this class.
 */
export class StreamsClient {
  readonly #topology: Topology;
  readonly #settings: StreamsSettings;
  readonly #host: StreamsHost;
  readonly #clientId: string;
  /** Of this instance's producers (Java's process id). */
  readonly #processId: string;
  readonly #ready = new Set<StreamThread>();
  readonly #runs = new Set<Promise<void>>();
  readonly #held: Disposable[] = [];
  readonly #stateFolder: StateFolder | undefined;
  readonly #pause = new Pause();
  #threads: StreamThread[] = [];
  #globalTables: GlobalTables | undefined;
  #metadata: StreamsMetadataState | undefined;
  #purger: RepartitionPurger | undefined;
  /** The error for which this instance has requested SHUTDOWN_APPLICATION. */
  #shutdownCause: unknown;
  #threadsStarted = 0;
  #state: StreamsState = 'CREATED';
  #listener: StateListener | undefined;
  #onError: StreamsUncaughtExceptionHandler = () => 'SHUTDOWN_CLIENT';

  /** Throws ConfigError. */
  constructor(host: StreamsHost, topology: Topology, properties: StreamsProperties) {
    this.#host = host;
    this.#topology = topology;
    this.#settings = readStreamsSettings(properties);
    const { clientId, applicationId } = this.#settings;
    const { stateDir } = this.#settings;
    if (stateDir !== undefined)
      this.#stateFolder = host.stateFolder?.(`${stateDir}/${applicationId}`);
    this.#processId = randomUuid(host.random);
    this.#clientId = clientId ?? `${applicationId}-${this.#processId}`;
  }

  state(): StreamsState {
    return this.#state;
  }

  /** Must be called before `start`. */
  setStateListener(listener: StateListener): void {
    this.#checkNotStarted('Can only set StateListener before calling start().');
    this.#listener = listener;
  }

  /** Must be called before `start`. Without a handler, an error shuts this client down. */
  setUncaughtExceptionHandler(handler: StreamsUncaughtExceptionHandler): void {
    this.#checkNotStarted('Can only set UncaughtExceptionHandler before calling start().');
    this.#onError = handler;
  }

  /**
   * Checks the source topics, creates the internal ones and joins the group. Resolves when the threads have
   * started; `state()` becomes RUNNING soon after. Rejects with MissingSourceTopicException, TopologyException,
   * StreamsException or a ClientError.
   */
  async start(): Promise<void> {
    this.#checkNotStarted(
      'The client is either already started or already stopped, cannot re-start',
    );
    this.#setState('REBALANCING');
    this.#held.push(this.#host.keepAlive());
    this.#held.push(this.#host.onShutdown(() => this.close()));
    try {
      await this.#startThreads();
    } catch (error) {
      this.#setState('PENDING_ERROR');
      this.#letGo('ERROR');
      throw error;
    }
  }

  /**
   * Commits, leaves the group and stops. Resolves with false if that takes longer than `timeoutMs`.
   * Java's instances stay in the group until their session times out. Ours leave it, so that a
   * restart is quick.
   */
  async close(timeoutMs = Number.POSITIVE_INFINITY): Promise<boolean> {
    if (this.#state === 'NOT_RUNNING' || this.#state === 'ERROR') return true;
    if (this.#state === 'CREATED') {
      this.#setState('PENDING_SHUTDOWN');
      this.#setState('NOT_RUNNING');
      return true;
    }
    if (this.#state !== 'PENDING_ERROR') this.#setState('PENDING_SHUTDOWN');
    this.#stopAll();
    const stopped = Promise.all(this.#runs).then(() => true);
    if (timeoutMs === Number.POSITIVE_INFINITY) return await stopped;
    const late = sleep(this.#host.scheduler, timeoutMs).then(() => false);
    return await Promise.race([stopped, late]);
  }

  /**
   * Deletes the stores on disk (`state.dir`) of an application that does not run. The next start
   * restores them from their changelogs. Throws IllegalStateException.
   */
  cleanUp(): void {
    if (!['CREATED', 'NOT_RUNNING', 'ERROR'].includes(this.#state)) {
      throw new IllegalStateException('Cannot clean up while running.');
    }
    this.#stateFolder?.remove();
  }

  /**
   * Stops processing and punctuating after the records of the current poll. The instance stays in its
   * group, keeps its tasks and commits.
   */
  pause(): void {
    this.#pause.isOn = true;
  }

  resume(): void {
    this.#pause.isOn = false;
    this.#pause.steps = 0;
  }

  isPaused(): boolean {
    return this.#pause.isOn;
  }

  /** Lets a paused instance process up to `records` waiting records. Java has no such method. */
  protected step(records: number): void {
    const pause = this.#pause;
    if (pause.isOn) pause.steps = Math.min(pause.steps + records, countWaitingRecords(this.tasks));
  }

  /** The tasks of this instance. Together they have the local part of each store. */
  get tasks(): readonly StreamTask[] {
    return this.#threads.flatMap((thread) => thread.tasks);
  }

  /**
   * Returns a read-only view of a store: of the keys in this instance's partitions. It can be kept, also over a
   * rebalance. Throws IllegalStateException, or InvalidStateStoreException with what to do.
   */
  store<T>(query: StoreQueryParameters<T>): T {
    this.#checkRunning();
    return queryStore(query, {
      tasks: () => this.tasks,
      globalStores: this.#globalTables?.stores ?? new Map(),
      topology: Topology.builderOf(this.#topology),
      state: () => this.#state,
    });
  }

  /**
   * Says which instance has a key: its `application.server`. Null if no store has this name. Throws
   * IllegalStateException when the application does not run.
   */
  queryMetadataForKey<K>(
    storeName: string,
    key: K,
    how: Serializer<K> | StreamPartitioner<K, unknown>,
  ): KeyQueryMetadata | null {
    this.#checkRunning();
    return this.#metadata?.forKey(storeName, key, how) ?? null;
  }

  /** All instances of the application, with their stores and partitions. */
  metadataForAllStreamsClients(): readonly StreamsMetadata[] {
    this.#checkRunning();
    return this.#metadata?.all() ?? [];
  }

  /** The instances that have a part of a store. */
  streamsMetadataForStore(storeName: string): readonly StreamsMetadata[] {
    const all = this.metadataForAllStreamsClients();
    return all.filter((each) => each.stateStoreNames().has(storeName));
  }

  async #startThreads(): Promise<void> {
    const admin = Admin.create(this.#host, adminProperties(this.#clientId, this.#settings));
    this.#held.push({ dispose: () => admin.close() });
    const topics = await prepareTopics(admin, Topology.builderOf(this.#topology), this.#settings);
    const { purgeIntervalMs } = this.#settings;
    this.#purger = new RepartitionPurger(admin, this.#host.clock, topics.plan, purgeIntervalMs);
    const server = this.#settings.properties['application.server'];
    this.#metadata = new StreamsMetadataState(topics, typeof server === 'string' ? server : '');
    const { restore } = threadClients(`${this.#clientId}-global`, this.#settings);
    const globalTables = new GlobalTables(this.#host, this.#settings, topics, restore);
    await globalTables.load();
    this.#globalTables = globalTables;
    this.#track(globalTables.run().catch((error: unknown) => this.#onThreadError(error, topics)));
    for (let i = 0; i < this.#settings.threadCount; i++) this.#addThread(topics);
  }

  #addThread(topics: PreparedTopics): void {
    if (this.#metadata === undefined) return;
    this.#threadsStarted += 1;
    const thread: StreamThread = new StreamThread({
      name: `${this.#clientId}-StreamThread-${this.#threadsStarted}`,
      transactionalId: `${this.#settings.applicationId}-${this.#processId}-${this.#threadsStarted}`,
      host: this.#host,
      settings: this.#settings,
      topics,
      metadata: this.#metadata,
      stateFolder: this.#stateFolder,
      globalStores: this.#globalTables?.stores ?? new Map(),
      pause: this.#pause,
      events: {
        onRebalancing: () => this.#onRebalancing(thread),
        onRunning: () => this.#onRunning(thread),
        onCommitted: (offsets) => this.#purger?.committed(offsets),
      },
    });
    this.#threads.push(thread);
    const run = thread.run().catch((error: unknown) => {
      this.#threads = this.#threads.filter((each) => each !== thread);
      this.#ready.delete(thread);
      this.#onThreadError(error, topics);
    });
    this.#track(run);
  }

  /** Tracks running work. The application has stopped when all of it has ended. */
  #track(work: Promise<void>): void {
    const run = work.finally(() => {
      this.#runs.delete(run);
      if (0 < this.#runs.size) return;
      this.#letGo(this.#state === 'PENDING_ERROR' ? 'ERROR' : 'NOT_RUNNING');
    });
    this.#runs.add(run);
  }

  #stopAll(): void {
    this.#globalTables?.stop();
    for (const thread of this.#threads) thread.stop();
  }

  #onThreadError(error: unknown, topics: PreparedTopics): void {
    const isRunning = this.#state === 'REBALANCING' || this.#state === 'RUNNING';
    const isDecided =
      error instanceof ShutdownRequestedException || this.#shutdownCause !== undefined;
    const response = isDecided ? 'SHUTDOWN_CLIENT' : this.#onError(error);
    if (response === 'SHUTDOWN_APPLICATION') {
      this.#shutdownCause = error;
      // The new thread carries the request to the group.
      this.#metadata?.requestShutdown();
    }
    if (isRunning && (response === 'REPLACE_THREAD' || response === 'SHUTDOWN_APPLICATION')) {
      this.#addThread(topics);
      return;
    }
    if (isRunning) this.#setState('PENDING_ERROR');
    this.#stopAll();
    this.#host.fail(this.#shutdownCause ?? error);
  }

  #onRebalancing(thread: StreamThread): void {
    this.#ready.delete(thread);
    if (this.#state === 'RUNNING') this.#setState('REBALANCING');
  }

  #onRunning(thread: StreamThread): void {
    this.#ready.add(thread);
    const isComplete = this.#ready.size === this.#threads.length;
    if (isComplete && this.#state === 'REBALANCING') this.#setState('RUNNING');
  }

  #letGo(state: 'ERROR' | 'NOT_RUNNING'): void {
    this.#setState(state);
    for (const held of this.#held.splice(0)) held.dispose();
  }

  #setState(state: StreamsState): void {
    const before = this.#state;
    this.#state = state;
    const message = `stream-client [${this.#clientId}] State transition from ${before} to ${state}`;
    this.#host.logger?.log('INFO', logSource, message);
    this.#listener?.(state, before);
  }

  #checkRunning(): void {
    if (this.#state === 'CREATED') {
      throw new IllegalStateException(
        'KafkaStreams has not been started, you can retry after calling start()',
      );
    }
    if (this.#state === 'RUNNING' || this.#state === 'REBALANCING') return;
    throw new IllegalStateException(`KafkaStreams is not running. State is ${this.#state}.`);
  }

  #checkNotStarted(message: string): void {
    if (this.#state === 'CREATED') return;
    throw new IllegalStateException(`${message} Current state is: ${this.#state}`);
  }
}
