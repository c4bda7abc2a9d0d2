import type { Clock } from '../../../base/clock.ts';
import type { PartitionRegistration } from '../../controller/image/metadata-image.ts';
import type { FollowerState } from './follower-state.ts';

/** A partition's in-sync replicas as last committed by the controller. */
export interface CommittedIsr {
  readonly isr: readonly number[];
  /** 0 means recovered, 1 means recovering. */
  readonly leaderRecoveryState: number;
  readonly partitionEpoch: number;
}

/**
 * The in-sync replicas as their leader sees them (Kafka's `PartitionState`). There is at most one pending change.
 * Until the controller responds, the change may or may not be committed. So the high watermark already waits for added
 * replicas, and still waits for removed ones (`maximalIsrOf`).
 */
export type IsrState =
  | { readonly kind: 'committed'; readonly committed: CommittedIsr }
  | {
      readonly kind: 'pending-expand' | 'pending-shrink';
      readonly committed: CommittedIsr;
      readonly proposedIsr: readonly number[];
    };

export function committedIsrOf(registration: PartitionRegistration): IsrState {
  const { isr, leaderRecoveryState, partitionEpoch } = registration;
  return { kind: 'committed', committed: { isr, leaderRecoveryState, partitionEpoch } };
}

/** Returns the replicas in the ISR and those that a pending change adds. The high watermark waits for all of them. */
export function maximalIsrOf(state: IsrState): readonly number[] {
  return state.kind === 'pending-expand' ? state.proposedIsr : state.committed.isr;
}

interface ShrinkingLeader {
  readonly isr: readonly number[];
  readonly log: { readonly highWatermark: number; readonly logEndOffset: number };
  readonly followers: ReadonlyMap<number, FollowerState>;
}

/** Returns Kafka's log message for replicas that are removed from the ISR. */
export function shrinkMessage(
  { isr, log: { highWatermark, logEndOffset }, followers }: ShrinkingLeader,
  inSync: readonly number[],
  clock: Clock,
): string {
  const toWallClockMs = clock.nowMs() - clock.monotonicMs();
  const outOfSync = isr.filter((id) => !inSync.includes(id));
  const replicas = outOfSync.map((id) => {
    const { logEndOffset: end = -1, lastCaughtUpMs = Number.NEGATIVE_INFINITY } =
      followers.get(id) ?? {};
    const caughtUpMs = Math.max(0, Math.round(lastCaughtUpMs + toWallClockMs));
    return `(brokerId: ${id}, endOffset: ${end}, lastCaughtUpTimeMs: ${caughtUpMs})`;
  });
  return `Shrinking ISR from ${isr.join(',')} to ${inSync.join(',')}. Leader: (highWatermark: ${highWatermark}, endOffset: ${logEndOffset}). Out of sync replicas: ${replicas.join(' ')}.`;
}
