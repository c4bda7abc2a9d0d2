import type { FollowerFetchRequest } from './leader-endpoint.ts';

/** A follower's position in a partition, for the leader. */
export interface SessionPosition {
  readonly topicId: string;
  readonly partition: number;
  readonly currentLeaderEpoch: number;
  readonly fetchOffset: number;
  readonly lastFetchedEpoch: number;
  readonly logStartOffset: number;
  readonly partitionMaxBytes: number;
}

interface Place {
  readonly topicId: string;
  readonly partition: number;
}

/**
 * The follower's side of an incremental fetch session (KIP-227). The first request contains all partitions. Later
 * requests only contain changes, so that their size does not depend on the number of partitions.
 */
export class FollowerSession {
  #sessionId = 0;
  #epoch = 0;

  /** Whether the next request must contain all partitions. */
  get isNew(): boolean {
    return this.#epoch === 0;
  }

  request(
    positions: readonly SessionPosition[],
    forgotten: readonly Place[],
  ): FollowerFetchRequest {
    return {
      sessionId: this.#sessionId,
      sessionEpoch: this.#epoch,
      topics: byTopic(positions, (position) => position),
      forgottenTopicsData: this.isNew ? [] : byTopic(forgotten, ({ partition }) => partition),
    };
  }

  /** Called after a response without error. If `sessionId` is 0, the leader has no free session. */
  onResponse(sessionId: number): void {
    if (sessionId === 0) {
      this.reset();
      return;
    }
    this.#sessionId = sessionId;
    this.#epoch = this.#epoch === 2_147_483_647 ? 1 : this.#epoch + 1;
  }

  /** Starts a new session, because the leader's state is unknown after an error. */
  reset(): void {
    this.#sessionId = 0;
    this.#epoch = 0;
  }
}

function byTopic<T extends Place, U>(
  places: readonly T[],
  map: (place: T) => U,
): { topicId: string; partitions: U[] }[] {
  const topics = new Map<string, U[]>();
  for (const place of places) {
    const partitions = topics.get(place.topicId);
    if (partitions === undefined) topics.set(place.topicId, [map(place)]);
    else partitions.push(map(place));
  }
  return [...topics].map(([topicId, partitions]) => ({ topicId, partitions }));
}
