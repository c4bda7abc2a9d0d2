import { shareError } from '../../coordinator/share/share-state.ts';
import type { ShareFetchRequest } from '../../protocol/schemas/78-share-fetch.ts';

export interface TopicIdPartition {
  readonly topicId: string;
  readonly partitionIndex: number;
}

const partitionsMax = 10_000;
const epochMax = 0x7fff_ffff;

/** The partitions that one member fetches from this broker. Its requests name only the changes. */
export class ShareSession {
  readonly groupId: string;
  readonly memberId: string;
  isClosed = false;
  /** When the member last got records. */
  servedAtMs = 0;
  /** Stops watching the member's connection. */
  forgetConnection: (() => void) | undefined;
  readonly #partitions = new Map<string, TopicIdPartition>();
  #nextEpoch = 1;
  #turn = 0;

  constructor(groupId: string, memberId: string) {
    this.groupId = groupId;
    this.memberId = memberId;
  }

  /** Throws GroupError unless `epoch` is the next one. */
  advance(epoch: number): void {
    if (epoch !== this.#nextEpoch) throw shareError('INVALID_SHARE_SESSION_EPOCH');
    this.#nextEpoch = (epoch % epochMax) + 1;
  }

  /** Adds and removes the partitions of a request. Throws GroupError. */
  update({ topics, forgottenTopicsData }: ShareFetchRequest): void {
    for (const { topicId, partitions } of topics) {
      for (const { partitionIndex } of partitions) this.#add({ topicId, partitionIndex });
    }
    for (const { topicId, partitions } of forgottenTopicsData) {
      for (const partitionIndex of partitions)
        this.#partitions.delete(keyOf({ topicId, partitionIndex }));
    }
  }

  /** Returns the partitions. Each call starts with another one, so that none starves. */
  rotate(): readonly TopicIdPartition[] {
    const all = [...this.#partitions.values()];
    const first = this.#turn++ % Math.max(1, all.length);
    return [...all.slice(first), ...all.slice(0, first)];
  }

  #add(id: TopicIdPartition): void {
    if (partitionsMax <= this.#partitions.size && !this.#partitions.has(keyOf(id))) {
      throw shareError(
        'INVALID_REQUEST',
        `A share session has at most ${partitionsMax} partitions.`,
      );
    }
    this.#partitions.set(keyOf(id), id);
  }
}

export function keyOf({ topicId, partitionIndex }: TopicIdPartition): string {
  return `${topicId}:${partitionIndex}`;
}
