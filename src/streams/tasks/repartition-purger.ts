import type { Clock } from '../../base/clock.ts';
import type { Admin } from '../../kafka/client/admin/admin.ts';
import { formatTopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import type { SourceOffset } from './stream-task.ts';
import type { TopologyPlan } from './task-plan.ts';

/** Deletes processed records from repartition topics, which have no retention time (KIP-220). */
export class RepartitionPurger {
  readonly #admin: Admin;
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #topics: ReadonlySet<string>;
  readonly #committed = new Map<string, SourceOffset>();
  #purgedAtMs: number;

  constructor(admin: Admin, clock: Clock, plan: TopologyPlan, intervalMs: number) {
    this.#admin = admin;
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    const names = [...plan.builder.repartitionTopics.keys()];
    this.#topics = new Set(names.map((name) => plan.topicOnCluster(name)));
    this.#purgedAtMs = clock.monotonicMs();
  }

  /** Notes committed offsets, and starts to delete the records before them if the interval is over. */
  committed(offsets: readonly SourceOffset[]): void {
    for (const each of offsets) {
      if (this.#topics.has(each.topic)) this.#committed.set(formatTopicPartition(each), each);
    }
    const nowMs = this.#clock.monotonicMs();
    if (this.#committed.size === 0 || nowMs - this.#purgedAtMs < this.#intervalMs) return;
    this.#purgedAtMs = nowMs;
    // A failure is harmless: a later request for the partition covers these records too.
    this.#admin.deleteRecords([...this.#committed.values()]).catch(() => undefined);
    this.#committed.clear();
  }
}
