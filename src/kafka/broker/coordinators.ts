import type { Disposable } from '../../base/disposable.ts';
import type { Coordinator } from '../coordinator/runtime/coordinator-type.ts';
import type { Partition } from './replication/partition.ts';
import type { LeadershipListener } from './replication/partition-placer.ts';

/** This broker's coordinators. Tells them which partitions of their topics this broker leads. */
export class Coordinators implements LeadershipListener, Disposable {
  readonly #byKeyType: ReadonlyMap<number, Coordinator>;
  readonly #all: Coordinator[];

  constructor(byKeyType: ReadonlyMap<number, Coordinator>) {
    this.#byKeyType = byKeyType;
    this.#all = [...byKeyType.values()];
  }

  /** Adds a coordinator that only brokers call. It loads those of `partitions` that this broker already leads. */
  add(coordinator: Coordinator, partitions: Iterable<Partition>): void {
    this.#all.push(coordinator);
    for (const partition of partitions) {
      if (partition.topic === coordinator.topic && partition.isLeader) this.onElection(partition);
    }
  }

  /** Returns the coordinator for a key type of FindCoordinator, or undefined if there is none. */
  ofKeyType(keyType: number): Coordinator | undefined {
    return this.#byKeyType.get(keyType);
  }

  onElection({ topic, partitionIndex, leaderEpoch }: Partition): void {
    void this.#ofTopic(topic)?.onElection(partitionIndex, leaderEpoch);
  }

  onResignation(topic: string, partitionIndex: number): void {
    this.#ofTopic(topic)?.onResignation(partitionIndex);
  }

  onTopicDeleted(topic: string): void {
    for (const coordinator of this.#all) coordinator.onTopicDeleted(topic);
  }

  dispose(): void {
    for (const coordinator of this.#all) coordinator.dispose();
  }

  #ofTopic(topic: string): Coordinator | undefined {
    for (const coordinator of this.#all) {
      if (coordinator.topic === topic) return coordinator;
    }
    return undefined;
  }
}
