import { nextTurn } from '../../base/scheduler.ts';
import type { ConsumerGroupMetadata } from '../../client/connection/group-coordinator-client.ts';
import type { TopicPartition } from '../../client/connection/topic-partition.ts';
import { Consumer } from '../../client/consumer/consumer.ts';
import { Producer } from '../../client/producer/producer.ts';
import { TaskMigratedException } from '../records/exceptions.ts';
import type { StateFolder } from '../state/state-database.ts';
import type { StateStore } from '../state/state-store.ts';
import { TaskId } from '../state/task-id.ts';
import { ThreadCache } from '../state/thread-cache.ts';
import { restoreStores } from './changelog-reader.ts';
import { taskCountOf } from './internal-topics.ts';
import { commitFailure, LiveCollector } from './live-collector.ts';
import type { Pause } from './pause.ts';
import { type SourceOffset, StreamTask } from './stream-task.ts';
import type { StreamsSettings } from './streams-config.ts';
import type { StreamsHost } from './streams-host.ts';
import type { StreamsMetadataState } from './streams-metadata.ts';
import { taskAssignor } from './task-assignor.ts';
import type { TaskEnvironment } from './task-context.ts';
import { applyResetPolicies, limitWaitingRecords } from './task-inputs.ts';
import { type ThreadClients, threadClients } from './thread-clients.ts';
import type { PreparedTopics } from './topic-manager.ts';

export interface ThreadEvents {
  /** The group is rebalancing, or tasks are being restored. */
  onRebalancing(): void;
  onRunning(): void;
  onCommitted(offsets: readonly SourceOffset[]): void;
}

export interface ThreadOptions {
  readonly name: string;
  /** The producer's transactional id. Only used with exactly-once. */
  readonly transactionalId: string;
  readonly host: StreamsHost;
  readonly settings: StreamsSettings;
  readonly topics: PreparedTopics;
  readonly metadata: StreamsMetadataState;
  /** The stores of the global tables. `GlobalTables` fills them. */
  readonly globalStores: ReadonlyMap<string, StateStore>;
  readonly stateFolder: StateFolder | undefined;
  readonly pause: Pause;
  readonly events: ThreadEvents;
}

/** After this time in milliseconds the thread yields to timers, sockets and signals. */
const turnMs = 8;
/** Reading the clock takes a noticeable part of the time for a simple record. */
const recordsPerClockRead = 4;
const logSource = 'org.apache.kafka.streams.processor.internals.StreamThread';

/**
 * Runs the tasks that the group assigns to it: polls, processes, punctuates and commits (Java's
 * StreamThread). It has its own consumer and producer. All threads share one event loop.
 */
export class StreamThread {
  readonly #options: ThreadOptions;
  readonly #clients: ThreadClients;
  readonly #consumer: Consumer;
  readonly #environment: Omit<TaskEnvironment, 'collector'>;
  #collector: LiveCollector;
  /** The group's generation in which the tasks were assigned. Exactly-once commits must name it. */
  #owner: ConsumerGroupMetadata | undefined;
  #tasks: readonly StreamTask[] = [];
  /** New tasks whose stores are being restored. */
  #restoring: readonly StreamTask[] = [];
  /** True from the start of a rebalance to the next assignment. The group may refuse commits meanwhile. */
  #isRebalancing = true;
  /** Ensures that tasks do not change while a record is being processed. */
  #lock: Promise<unknown> = Promise.resolve();
  #committedAtMs: number;
  #isStopping = false;
  readonly #positionOf = (partition: TopicPartition) => this.#collector.positionOf(partition);

  /** Throws ConfigError. */
  constructor(options: ThreadOptions) {
    const { name, host, settings, topics, transactionalId } = options;
    this.#options = options;
    this.#clients = threadClients(name, settings, transactionalId);
    this.#consumer = new Consumer(host, this.#clients.consumer, [
      taskAssignor(topics.plan, options.metadata),
    ]);
    this.#collector = this.#newCollector();
    this.#committedAtMs = host.clock.monotonicMs();
    this.#environment = {
      settings,
      clock: host.clock,
      logger: host.logger ?? { log: () => {} },
      cache: new ThreadCache(Math.floor(settings.cacheMaxBytes / settings.threadCount)),
      globalStores: options.globalStores,
      print: (line) => host.print(line),
      stateFolder: options.stateFolder,
    };
  }

  get tasks(): readonly StreamTask[] {
    return this.#tasks;
  }

  /**
   * Resolves after `stop`. Rejects with the error that ended the thread. All resources are released
   * before.
   */
  async run(): Promise<void> {
    const { topics } = this.#options;
    const subscribed = topics.plan.subTopologies
      .filter(({ subTopology }) => !subTopology.isGlobal)
      .flatMap(({ sources }) => [...sources.keys()]);
    this.#consumer.subscribe(subscribed, {
      onJoining: () => this.#whileOwner(() => this.#beginRebalance()),
      onRevoked: (partitions) => this.#whileOwner(() => this.#handOver(partitions)),
      onLost: () =>
        this.#exclusively(() => this.#startOver('It is not a member of the group any more.')),
      onAssigned: () => this.#exclusively(() => this.#takeTasks()),
    });
    try {
      await this.#collector.init();
      while (!this.#isStopping) await this.#runOnce();
      await this.#whileOwner(async () => {
        if (!this.#isRebalancing) await this.#handOver(this.#consumer.assignment);
      });
    } finally {
      this.#closeTasks();
      await this.#consumer.close();
      await this.#collector.close();
    }
  }

  stop(): void {
    this.#isStopping = true;
    this.#consumer.wakeUp();
  }

  async #runOnce(): Promise<void> {
    const polled = await this.#consumer.poll(this.#pollTimeoutMs());
    if (this.#isStopping) return;
    // A restore holds the lock. Polls must continue meanwhile, or the consumer leaves the group.
    if (polled.length === 0 && (0 < this.#restoring.length || this.#tasks.length === 0)) return;
    await this.#whileOwner(async () => {
      for (const { topic, partition, records } of polled) {
        for (const task of this.#tasks) task.addRecords(topic, partition, records);
      }
      if (this.#isRebalancing && this.#options.settings.isExactlyOnce) return;
      await this.#processUnlessPaused();
      this.#collector.check();
      if (!this.#isRebalancing) await this.#commitWhenDue();
    });
  }

  /** The time until the next commit or punctuator, at most `poll.ms`. */
  #pollTimeoutMs(): number {
    const { host, settings } = this.#options;
    // There are no commits in these states, so the time of the next one may have passed.
    if (this.#isRebalancing || this.#tasks.length === 0) return settings.pollMs;
    // Punctuators do not run during a pause, so they stay due.
    if (this.#options.pause.isOn) return settings.pollMs;
    const nowMs = host.clock.nowMs();
    const toPunctuationMs = this.#tasks.map(
      ({ nextPunctuationMs }) => (nextPunctuationMs ?? Number.POSITIVE_INFINITY) - nowMs,
    );
    return Math.max(0, Math.min(settings.pollMs, this.#toCommitMs(), ...toPunctuationMs));
  }

  /** A paused thread still polls and commits, so it stays in the group. */
  async #processUnlessPaused(): Promise<void> {
    const { pause, settings } = this.#options;
    if (pause.isOn) pause.takeSteps(this.#tasks);
    else {
      await this.#processAll();
      for (const task of this.#tasks) task.punctuateSystemTime();
    }
    limitWaitingRecords(this.#consumer, this.#tasks, settings.bufferedRecordsPerPartition);
  }

  async #processAll(): Promise<void> {
    const { clock, scheduler } = this.#options.host;
    let turnStartMs = clock.monotonicMs();
    let processed = 0;
    for (const task of this.#tasks) {
      while (task.process()) {
        task.punctuateStreamTime();
        if (!this.#collector.isReady) await this.#collector.ready();
        processed += 1;
        if (processed % recordsPerClockRead !== 0) continue;
        if (clock.monotonicMs() - turnStartMs < turnMs) continue;
        await nextTurn(scheduler);
        turnStartMs = clock.monotonicMs();
      }
    }
  }

  /** The time until the next commit; 0 or less if it is due. */
  #toCommitMs(): number {
    const { host, settings } = this.#options;
    return this.#committedAtMs + settings.commitIntervalMs - host.clock.monotonicMs();
  }

  async #commitWhenDue(): Promise<void> {
    const isDue = this.#toCommitMs() <= 0;
    if (isDue || this.#tasks.some(({ isCommitRequested }) => isCommitRequested))
      await this.#commit();
  }

  /**
   * Flushes caches and records before it commits, because offsets may only be committed when the
   * results are stored.
   */
  async #commit(): Promise<void> {
    for (const task of this.#tasks) {
      task.flush();
      if (!this.#collector.isReady) await this.#collector.ready();
    }
    await this.#collector.flush();
    const offsets = this.#tasks.map((task) => ({ task, own: task.uncommittedOffsets() }));
    const all = offsets.flatMap(({ own }) => own);
    await this.#commitOffsets(all);
    this.#options.events.onCommitted(all);
    for (const { task, own } of offsets) {
      task.markCommitted(own);
      task.save(this.#positionOf);
    }
    this.#committedAtMs = this.#options.host.clock.monotonicMs();
  }

  async #commitOffsets(offsets: readonly SourceOffset[]): Promise<void> {
    if (this.#options.settings.isExactlyOnce && this.#owner !== undefined) {
      await this.#collector.commitTransaction(offsets, this.#owner);
      return;
    }
    try {
      await this.#consumer.commit(offsets);
    } catch (error) {
      throw commitFailure(error);
    }
  }

  /**
   * Commits before the thread joins the group. With exactly-once the tasks then pause, because a
   * transaction could time out during the rebalance. Otherwise they continue.
   */
  async #beginRebalance(): Promise<void> {
    if (this.#isRebalancing) return;
    this.#isRebalancing = true;
    this.#options.events.onRebalancing();
    await this.#commit();
    if (this.#options.settings.isExactlyOnce) this.#consumer.pause(this.#consumer.assignment);
  }

  /** Commits, and closes the tasks of these partitions. */
  async #handOver(partitions: readonly TopicPartition[]): Promise<void> {
    await this.#commit();
    const leaving = this.#tasks.filter((task) => hasPartition(task, partitions));
    for (const task of leaving) {
      task.save(this.#positionOf, true);
      this.#tasks = this.#tasks.filter((each) => each !== task);
      task.close();
    }
  }

  #closeTasks(): void {
    for (const task of [...this.#tasks, ...this.#restoring]) task.close();
    this.#tasks = [];
    this.#restoring = [];
  }

  /** Runs `work`. If it finds that another member has the tasks, drops them and joins the group again. */
  #whileOwner(work: () => Promise<void>): Promise<void> {
    return this.#exclusively(async () => {
      try {
        await work();
      } catch (error) {
        if (!(error instanceof TaskMigratedException)) throw error;
        await this.#startOver(error.message);
      }
    });
  }

  /**
   * Drops the tasks and their uncommitted results. After the next assignment, their stores are
   * restored. Simplified: Java restores a corrupted task without a rebalance.
   */
  async #startOver(reason: string): Promise<void> {
    const { host, name } = this.#options;
    host.logger?.log(
      'WARN',
      logSource,
      `${name} may have lost its tasks to another instance. It drops their uncommitted results and joins the group again. ${reason}`,
    );
    this.#closeTasks();
    this.#consumer.abandonPartitions();
    await this.#collector.close();
    if (this.#isStopping) return;
    this.#collector = this.#newCollector();
    await this.#collector.init();
  }

  #newCollector(): LiveCollector {
    const { host, settings } = this.#options;
    return new LiveCollector(
      new Producer(host, this.#clients.producer),
      settings.productionHandler,
      this.#options.stateFolder !== undefined,
    );
  }

  /** Creates and restores the assigned tasks that the thread does not have yet. */
  async #takeTasks(): Promise<void> {
    const { events, host, name } = this.#options;
    const owner = this.#consumer.groupMetadata();
    // Without a generation, the coordinator would accept this thread's transactions unchecked.
    if (this.#isStopping || owner.generationId < 0) return;
    this.#owner = owner;
    const ids = new Set(this.#tasks.map(({ id }) => String(id)));
    const created = this.#createTasks(this.#consumer.assignment, (id) => !ids.has(String(id)));
    const names = [...ids, ...created.map(({ id }) => id)].join(', ');
    host.logger?.log('INFO', logSource, `${name} assigned tasks [${names}]`);
    if (0 < created.length) await this.#restore(created);
    this.#consumer.resume(this.#consumer.assignment);
    this.#isRebalancing = false;
    this.#committedAtMs = host.clock.monotonicMs();
    events.onRunning();
  }

  async #restore(tasks: readonly StreamTask[]): Promise<void> {
    this.#restoring = tasks;
    const partitions = tasks.flatMap((task) => task.partitions);
    const committed = await this.#consumer.committed(partitions);
    applyResetPolicies(this.#consumer, this.#options.topics.plan, partitions, committed);
    await restoreStores(this.#options.host, this.#clients.restore, tasks, committed);
    for (const task of tasks) task.start(committed);
    this.#tasks = [...this.#tasks, ...tasks];
    this.#restoring = [];
  }

  #createTasks(
    partitions: readonly TopicPartition[],
    isWanted: (id: TaskId) => boolean,
  ): readonly StreamTask[] {
    const { plan, partitionCounts } = this.#options.topics;
    const environment = { ...this.#environment, collector: this.#collector };
    const lagOf = (each: TopicPartition) => this.#consumer.currentLag(each);
    const tasks: StreamTask[] = [];
    for (const own of plan.subTopologies) {
      for (let partition = 0; partition < taskCountOf(own, partitionCounts); partition++) {
        const isOurs = partitions.some(
          (each) => each.partition === partition && own.sources.has(each.topic),
        );
        const id = new TaskId(own.subTopology.id, partition);
        if (!isOurs || !isWanted(id)) continue;
        const hasPartition = (topic: string) => partition < (partitionCounts.get(topic) ?? 0);
        tasks.push(new StreamTask(plan, own, { id, environment, hasPartition, lagOf }));
      }
    }
    return tasks;
  }

  #exclusively<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#lock.then(work);
    this.#lock = result.catch(() => {});
    return result;
  }
}

function hasPartition(task: StreamTask, partitions: readonly TopicPartition[]): boolean {
  return task.partitions.some((own) =>
    partitions.some(({ topic, partition }) => topic === own.topic && partition === own.partition),
  );
}
