import { type Scheduler, sleep } from '../../base/scheduler.ts';
import { ClientError } from '../../kafka/client/connection/client-errors.ts';
import type { PreparedTopics } from './task-plan.ts';
import { unlessAborted } from './unless-aborted.ts';

/** Keeps an instance's view of its topics up to date. Topics may appear, grow and disappear. */
export class TopicWatcher {
  /** Replaced only if a topic has changed. */
  current: PreparedTopics;
  readonly #prepare: () => Promise<PreparedTopics>;
  #refreshing: Promise<void> | undefined;

  constructor(first: PreparedTopics, prepare: () => Promise<PreparedTopics>) {
    this.current = first;
    this.#prepare = prepare;
  }

  /** The existing topics that the threads read. */
  get subscription(): readonly string[] {
    const { plan, partitionCounts } = this.current;
    return [...plan.whole().sources.keys()].filter((topic) => partitionCounts.has(topic));
  }

  /**
   * Reads the topics again. Keeps the old view if the cluster does not respond. Rejects with
   * StreamsException if the topology cannot run on the topics any more.
   */
  refresh(): Promise<void> {
    this.#refreshing ??= this.#read().finally(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  /** Refreshes until `signal` aborts. Topics that no longer fit count as a change, so that a thread reports them. */
  async watch(
    scheduler: Scheduler,
    intervalMs: number,
    signal: AbortSignal,
    onChange: () => void,
  ): Promise<void> {
    for (;;) {
      await sleep(scheduler, intervalMs, signal);
      if (signal.aborted) return;
      const before = this.current;
      const hasChanged = this.refresh().then(
        () => this.current !== before,
        () => true,
      );
      if (await unlessAborted(hasChanged, signal)) onChange();
    }
  }

  async #read(): Promise<void> {
    try {
      const next = await this.#prepare();
      const known = this.current.partitionCounts;
      const counts = [...next.partitionCounts];
      const isSame =
        counts.length === known.size &&
        counts.every(([topic, count]) => known.get(topic) === count);
      if (!isSame) this.current = next;
    } catch (error) {
      if (!(error instanceof ClientError && error.isRetriable)) throw error;
    }
  }
}
