import type { ClientMetadata } from '../connection/client-metadata.ts';
import type { PartitionQueue } from './record-accumulator.ts';

/** The queues for one broker and the number of its requests in flight. */
export interface NodeSender {
  /** Queues with waiting batches. This broker leads their partitions. */
  readonly queues: Set<PartitionQueue>;
  inFlight: number;
  isConnecting: boolean;
}

/** The node id for queues whose leader is unknown. */
export const noLeader = -1;

/** Groups the queues that have batches by the leaders of their partitions. */
export class LeaderQueues {
  readonly #metadata: ClientMetadata;
  readonly #nodes = new Map<number, NodeSender>();

  constructor(metadata: ClientMetadata) {
    this.#metadata = metadata;
  }

  [Symbol.iterator](): Iterator<[number, NodeSender]> {
    return this.#nodes.entries();
  }

  /** Returns the number of requests in flight to all brokers. */
  get requestsInFlight(): number {
    return [...this.#nodes.values()].reduce((sum, { inFlight }) => sum + inFlight, 0);
  }

  *queues(): Generator<PartitionQueue> {
    for (const node of this.#nodes.values()) yield* node.queues;
  }

  add(queue: PartitionQueue): void {
    const leader = this.#metadata.leaderOf(queue.topic, queue.partition) ?? noLeader;
    let node = this.#nodes.get(leader);
    if (node === undefined) {
      node = { queues: new Set(), inFlight: 0, isConnecting: false };
      this.#nodes.set(leader, node);
    }
    node.queues.add(queue);
  }

  /** Moves every queue to the current leader of its partition. */
  regroup(): void {
    const queues = [...this.queues()];
    for (const node of this.#nodes.values()) node.queues.clear();
    for (const queue of queues) this.add(queue);
  }
}
