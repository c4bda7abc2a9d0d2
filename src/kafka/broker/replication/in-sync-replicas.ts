import type { PartitionRegistration } from '../../controller/image/metadata-image.ts';
import { FollowerState } from './follower-state.ts';
import { committedIsrOf, type IsrState, maximalIsrOf, shrinkMessage } from './isr-state.ts';
import type { IsrAnswer, IsrOwner, PartitionHost } from './partition-types.ts';

/** The part of a partition on which its in-sync replicas depend. */
interface LedPartition extends IsrOwner {
  readonly leaderEpoch: number;
  /** The log end offset at the start of this leader's epoch. */
  readonly leaderEpochStartOffset: number;
  readonly replicas: readonly number[];
  readonly log: { readonly highWatermark: number; readonly logEndOffset: number };
}

/**
 * The followers of a partition that this broker leads, and which of them are in sync. Proposes to the controller to
 * shrink and expand the ISR. This class has no timers.
 */
export class InSyncReplicas {
  readonly followers = new Map<number, FollowerState>();
  readonly #partition: LedPartition;
  readonly #host: PartitionHost;
  #state: IsrState;

  constructor(partition: LedPartition, host: PartitionHost, registration: PartitionRegistration) {
    this.#partition = partition;
    this.#host = host;
    this.#state = committedIsrOf(registration);
  }

  get state(): IsrState {
    return this.#state;
  }

  /** The ISR that the controller has committed, without a pending change. */
  get committed(): readonly number[] {
    return this.#state.committed.isr;
  }

  /** Applies a change of the metadata, unless our state is newer. */
  update(registration: PartitionRegistration, isNewEpoch: boolean): void {
    const isNewIsr = this.#state.committed.partitionEpoch < registration.partitionEpoch;
    if (isNewEpoch || isNewIsr) this.#state = committedIsrOf(registration);
  }

  /** Starts to track the followers of a changed assignment. */
  assign(replicas: readonly number[]): void {
    for (const id of this.followers.keys()) if (!replicas.includes(id)) this.followers.delete(id);
    for (const id of replicas) {
      if (id === this.#host.localId || this.followers.has(id)) continue;
      this.followers.set(id, new FollowerState(id));
    }
  }

  beginEpoch(isNewLeader: boolean): void {
    const nowMs = this.#host.clock.monotonicMs();
    for (const follower of this.followers.values()) {
      const isInSync = this.committed.includes(follower.brokerId);
      follower.reset(nowMs, isInSync, isNewLeader, this.#partition.log.logEndOffset);
    }
  }

  /** Returns the offset before which all in-sync replicas have the records. */
  replicatedOffset(): number {
    let offset = this.#partition.log.logEndOffset;
    if (this.followers.size === 0) return offset;
    const maximalIsr = maximalIsrOf(this.#state);
    for (const follower of this.followers.values()) {
      if (offset <= follower.logEndOffset) continue;
      if (maximalIsr.includes(follower.brokerId) || this.#isAboutToJoin(follower)) {
        offset = follower.logEndOffset;
      }
    }
    return offset;
  }

  /** Proposes to remove followers from the ISR that were not caught up for `replica.lag.time.max.ms`. */
  maybeShrink(): void {
    if (this.#state.kind !== 'committed' || this.committed.length === 1) return;
    const { localId, lagMaxMs, clock } = this.#host;
    const { log, name } = this.#partition;
    const isr = this.committed;
    const nowMs = clock.monotonicMs();
    const inSync = isr.filter(
      (id) =>
        id === localId ||
        this.followers.get(id)?.isCaughtUp(log.logEndOffset, nowMs, lagMaxMs) === true,
    );
    if (isr.length <= inSync.length) return;
    this.#host.log(name, shrinkMessage({ isr, log, followers: this.followers }, inSync, clock));
    this.#propose('pending-shrink', inSync);
  }

  /** Proposes to add a follower to the ISR if it is in sync. */
  maybeExpand(follower: FollowerState): void {
    if (this.#state.kind !== 'committed' || this.committed.includes(follower.brokerId)) return;
    const { log, leaderEpochStartOffset } = this.#partition;
    const { logEndOffset, brokerId } = follower;
    const isInSync = log.highWatermark <= logEndOffset && leaderEpochStartOffset <= logEndOffset;
    if (isInSync && this.#isEligible(follower)) {
      this.#propose('pending-expand', [...this.committed, brokerId]);
    }
  }

  /** Applies the controller's response to a proposed ISR. Returns whether the controller has committed a change. */
  onAnswer(proposed: IsrState, answer: IsrAnswer): boolean {
    if (this.#state !== proposed) return false;
    if (answer.kind === 'refused') {
      this.#state = { kind: 'committed', committed: proposed.committed };
      return false;
    }
    if (answer.kind === 'outdated' || answer.leaderEpoch !== this.#partition.leaderEpoch)
      return false;
    if (answer.committed.partitionEpoch < proposed.committed.partitionEpoch) return false;
    this.#state = { kind: 'committed', committed: answer.committed };
    return true;
  }

  /** Whether a caught-up follower may join the ISR soon. The high watermark must not overtake it, or it cannot join. */
  #isAboutToJoin(follower: FollowerState): boolean {
    const { clock, lagMaxMs } = this.#host;
    const { logEndOffset } = this.#partition.log;
    return (
      follower.isCaughtUp(logEndOffset, clock.monotonicMs(), lagMaxMs) && this.#isEligible(follower)
    );
  }

  /**
   * Whether a follower may join the ISR. It must have fetched from this leader. Its broker must not be fenced,
   * shutting down or restarted since the fetch (KIP-841, KIP-903).
   */
  #isEligible({ brokerId, brokerEpoch, hasFetched }: FollowerState): boolean {
    const alive = this.#host.aliveBrokerEpoch(brokerId);
    return alive !== undefined && hasFetched && (brokerEpoch === -1 || brokerEpoch === alive);
  }

  #propose(kind: 'pending-expand' | 'pending-shrink', proposedIsr: readonly number[]): void {
    const { committed } = this.#state;
    this.#state = { kind, committed, proposedIsr };
    const isr = proposedIsr.map((brokerId) => ({
      brokerId,
      brokerEpoch:
        brokerId === this.#host.localId
          ? this.#host.brokerEpoch()
          : (this.followers.get(brokerId)?.brokerEpoch ?? -1),
    }));
    this.#host.proposeIsr(this.#partition, {
      leaderEpoch: this.#partition.leaderEpoch,
      partitionEpoch: committed.partitionEpoch,
      leaderRecoveryState: 0,
      isr,
    });
  }
}
