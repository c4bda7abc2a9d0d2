import type { Disposable } from '../../../base/disposable.ts';
import type { Scheduler } from '../../../base/scheduler.ts';
import type { RaftLog } from '../log/raft-log.ts';
import { leaderIdOf } from '../quorum/quorum-transitions.ts';
import type { QuorumState } from '../quorum/quorum-types.ts';
import type { FetchMessage, RaftResponse } from '../quorum/raft-messages.ts';

/** Longest wait of a fetch. Kafka's followers ask for 500 ms. */
const FETCH_WAIT_MS_MAX = 5_000;
/** Kafka's `MAX_FETCH_SIZE_BYTES`. */
const FETCH_BYTES_MAX = 8 * 1024 * 1024;
/** More than the number of replicas in any cluster. */
const PARKED_MAX = 1000;
/** If two processes use one id, both may wait. If each fetch ended the other's, both would retry in a tight loop. */
const PARKED_PER_REPLICA_MAX = 4;

interface ParkedFetch {
  readonly request: FetchMessage;
  readonly respond: (response: RaftResponse) => void;
  readonly timer: Disposable;
}

/** The leader's fetch purgatory. A fetch at the end of the log waits for new records or a new high watermark. */
export class RaftFetches implements Disposable {
  readonly #log: RaftLog;
  readonly #scheduler: Scheduler;
  readonly #state: () => QuorumState;
  /** Waiting fetches, oldest first. */
  readonly #parked = new Set<ParkedFetch>();
  /** The high watermark that each replica received last. A replica gets a new one without waiting (KIP-1166). */
  readonly #told = new Map<number, number | undefined>();

  constructor(log: RaftLog, scheduler: Scheduler, state: () => QuorumState) {
    this.#log = log;
    this.#scheduler = scheduler;
    this.#state = state;
  }

  answer(request: FetchMessage, respond: (response: RaftResponse) => void): void {
    const { replicaId, maxWaitMs } = request;
    const earlier = [...this.#parked].filter((parked) => parked.request.replicaId === replicaId);
    // A replica that fetches again has usually given up its earlier fetch.
    if (PARKED_PER_REPLICA_MAX <= earlier.length) this.#release(earlier[0]);
    if (this.#hasNews(request) || maxWaitMs <= 0 || PARKED_MAX <= this.#parked.size) {
      this.#read(request, respond);
      return;
    }
    const waitMs = Math.min(maxWaitMs, FETCH_WAIT_MS_MAX);
    const timer = this.#scheduler.after(waitMs, () => this.#release(parked));
    const parked = { request, respond, timer };
    this.#parked.add(parked);
  }

  /** Responds to all fetches that have something new to receive. */
  wake(): void {
    const isDeposed = this.#state().role.kind !== 'leader';
    for (const parked of [...this.#parked]) {
      if (isDeposed || this.#hasNews(parked.request)) this.#release(parked);
    }
  }

  #hasNews({ fetchOffset, replicaId }: FetchMessage): boolean {
    const { highWatermark } = this.#state();
    const isToldAll = this.#told.get(replicaId) === highWatermark;
    return fetchOffset < this.#log.logEndOffset || !isToldAll;
  }

  dispose(): void {
    for (const parked of [...this.#parked]) this.#release(parked);
  }

  #release(parked: ParkedFetch | undefined): void {
    if (parked === undefined || !this.#parked.delete(parked)) return;
    parked.timer.dispose();
    this.#read(parked.request, parked.respond);
  }

  #read(request: FetchMessage, respond: (response: RaftResponse) => void): void {
    const { role } = this.#state();
    if (role.kind !== 'leader' || this.#log.logEndOffset <= request.fetchOffset) {
      respond(this.#response(request, new Uint8Array(0)));
      return;
    }
    this.#log.read(request.fetchOffset, this.#log.logEndOffset, FETCH_BYTES_MAX).then(
      (records) => {
        respond(this.#response(request, records));
      },
      () => {
        respond({
          ...this.#response(request, new Uint8Array(0)),
          errorCode: 'UNKNOWN_SERVER_ERROR',
        });
      },
    );
  }

  #response({ replicaId }: FetchMessage, records: Uint8Array): RaftResponse {
    const state = this.#state();
    if (PARKED_MAX <= this.#told.size) this.#told.clear();
    this.#told.set(replicaId, state.highWatermark);
    const isLeader = state.role.kind === 'leader';
    return {
      errorCode: isLeader ? 'NONE' : 'NOT_LEADER_OR_FOLLOWER',
      epoch: state.role.epoch,
      leaderId: leaderIdOf(state),
      result: { kind: 'records', records, highWatermark: state.highWatermark },
    };
  }
}
