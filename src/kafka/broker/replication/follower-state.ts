/** The time of a follower's last fetch. All partitions of a fetch session share it. */
export interface FetchSource {
  lastFetchMs: number;
}

export interface FollowerFetch {
  readonly fetchOffset: number;
  readonly logStartOffset: number;
  readonly leaderEndOffset: number;
  /** The follower's broker epoch (KIP-903), or -1 if the request has none. */
  readonly brokerEpoch: number;
  readonly nowMs: number;
  readonly source: FetchSource;
}

const unknownOffset = -1;

/** The state of a follower, as its leader knows it (Kafka's `Replica` and `ReplicaState`). */
export class FollowerState {
  readonly brokerId: number;
  /** -1 until the follower has fetched from this leader. */
  logEndOffset = unknownOffset;
  logStartOffset = unknownOffset;
  /** The broker epoch in the last fetch, or -1 if it is not known. */
  brokerEpoch = -1;
  /** The last time at which the follower had all records of the leader (monotonic milliseconds). */
  lastCaughtUpMs = Number.NEGATIVE_INFINITY;
  #lastFetchMs = Number.NEGATIVE_INFINITY;
  #leaderEndAtLastFetch = Number.POSITIVE_INFINITY;
  #source: FetchSource | undefined;

  constructor(brokerId: number) {
    this.brokerId = brokerId;
  }

  get hasFetched(): boolean {
    return this.logEndOffset !== unknownOffset;
  }

  /**
   * Resets the state at the start of a leader epoch. In-sync followers count as caught up at `nowMs`, others as never
   * caught up.
   */
  reset(nowMs: number, isInSync: boolean, isNewLeader: boolean, leaderEndOffset: number): void {
    this.lastCaughtUpMs = isInSync ? nowMs : Number.NEGATIVE_INFINITY;
    this.#lastFetchMs = isInSync && !isNewLeader ? nowMs : Number.NEGATIVE_INFINITY;
    this.#leaderEndAtLastFetch = isNewLeader ? Number.POSITIVE_INFINITY : leaderEndOffset;
    if (!isNewLeader) return;
    this.logEndOffset = unknownOffset;
    this.logStartOffset = unknownOffset;
    this.brokerEpoch = -1;
    this.#source = undefined;
  }

  /**
   * Records a fetch, which means that the follower has all records before `fetchOffset`. If these are all records that
   * the leader had at the previous fetch, the follower was caught up at that time. Under constant load, a follower
   * never reaches the current end.
   */
  record({
    fetchOffset,
    logStartOffset,
    leaderEndOffset,
    brokerEpoch,
    nowMs,
    source,
  }: FollowerFetch): void {
    if (leaderEndOffset <= fetchOffset) this.#caughtUpAt(nowMs);
    else if (this.#leaderEndAtLastFetch <= fetchOffset) this.#caughtUpAt(this.#lastFetchMs);
    this.logEndOffset = fetchOffset;
    this.logStartOffset = logStartOffset;
    this.brokerEpoch = brokerEpoch;
    this.#lastFetchMs = nowMs;
    this.#leaderEndAtLastFetch = leaderEndOffset;
    this.#source = source;
  }

  /**
   * Called when the leader's log grows beyond `leaderEndOffset`. A follower that has all records leaves an idle
   * partition out of its incremental fetches. So it was caught up until its last fetch of any partition.
   */
  beforeAppend(leaderEndOffset: number): void {
    if (this.logEndOffset !== leaderEndOffset || this.#source === undefined) return;
    this.#caughtUpAt(this.#source.lastFetchMs);
    this.#lastFetchMs = Math.max(this.#lastFetchMs, this.#source.lastFetchMs);
  }

  isCaughtUp(leaderEndOffset: number, nowMs: number, lagMaxMs: number): boolean {
    return this.logEndOffset === leaderEndOffset || nowMs - this.lastCaughtUpMs <= lagMaxMs;
  }

  #caughtUpAt(atMs: number): void {
    this.lastCaughtUpMs = Math.max(this.lastCaughtUpMs, atMs);
  }
}
