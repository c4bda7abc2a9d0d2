import type { ControlBatchPlace } from '../../protocol/records/control-records.ts';
import { encodeEpochStart, encodeVotersBatch } from '../log/raft-batches.ts';
import type { OffsetAndEpoch } from '../log/raft-log.ts';
import type { QuorumRole } from '../quorum/quorum-role.ts';
import { isVoter, leaderIdOf } from '../quorum/quorum-transitions.ts';
import type { QuorumEffect, QuorumEvent, QuorumState } from '../quorum/quorum-types.ts';
import type { RaftRequest } from '../quorum/raft-messages.ts';
import type { VoterLog } from '../voters/voter-log.ts';
import type { RaftClientOptions } from './raft-client-options.ts';
import type { RaftDelivery } from './raft-delivery.ts';
import type { RaftFetches } from './raft-fetches.ts';
import type { RaftLogLines } from './raft-log-lines.ts';
import type { RaftResponders } from './raft-responders.ts';
import type { RaftSnapshots } from './raft-snapshots.ts';

/** The parts of a client that effects act on. */
interface EffectParts extends Pick<RaftClientOptions, 'clock' | 'elections' | 'transport'> {
  readonly log: VoterLog;
  readonly state: QuorumState;
  readonly delivery: RaftDelivery;
  readonly fetches: RaftFetches;
  readonly snapshots: RaftSnapshots;
  readonly lines: RaftLogLines;
  readonly responders: RaftResponders;
  /** Passes an event to the state machine. */
  readonly post: (event: QuorumEvent) => void;
  readonly isDisposed: () => boolean;
  readonly onFault: (error: unknown) => void;
}

/** Carries out the effects of the quorum's state machine: writes the log, sends requests, responds, tells listeners. */
export class RaftEffects {
  readonly #parts: EffectParts;
  #isFlushing = false;
  #needsFlush = false;

  constructor(parts: EffectParts) {
    this.#parts = parts;
  }

  /** Carries out an effect. Returns a promise if the next effect has to wait for it. */
  begin(effect: QuorumEffect): Promise<void> | undefined {
    switch (effect.kind) {
      case 'persist':
        return this.#parts.elections.write(effect.election);
      case 'truncate':
        return this.#truncate(effect.offset);
      case 'install-snapshot':
        return this.#installSnapshot(effect.id);
      default:
        this.#perform(effect);
        return undefined;
    }
  }

  #perform(effect: Exclude<QuorumEffect, AwaitedEffect>): void {
    switch (effect.kind) {
      case 'append-leader-change':
        this.#appendControl(effect.epoch, (place) =>
          encodeEpochStart(place, this.#parts.state, effect),
        );
        break;
      case 'append-voters':
        this.#appendControl(effect.epoch, (place) => encodeVotersBatch(place, effect.voters));
        this.#parts.fetches.wake();
        break;
      case 'append':
        this.#parts.log.append(effect.records);
        this.flushSoon();
        break;
      case 'append-snapshot':
        this.#parts.log.writeSnapshotPart(effect.id, effect.position, effect.bytes);
        break;
      case 'send':
        this.#send(effect.to, effect.request);
        break;
      case 'respond':
        this.#parts.responders.respond(effect.requestId, effect.response);
        break;
      case 'respond-with-records':
        this.#parts.fetches.answer(effect.request, (response) => {
          this.#parts.responders.respond(effect.requestId, response);
        });
        break;
      case 'respond-with-snapshot':
        this.#parts.snapshots.answer(effect.request, (response) => {
          this.#parts.responders.respond(effect.requestId, response);
        });
        break;
      case 'become':
        this.#become(effect.role);
        break;
      case 'commit':
        this.#parts.delivery.commit(effect.highWatermark);
        this.#parts.fetches.wake();
    }
  }

  async #truncate(offset: number): Promise<void> {
    await this.#parts.log.truncateTo(offset);
    this.#parts.delivery.forgetFrom(offset);
    this.#parts.lines.truncated(this.#parts.state, offset);
    this.flushSoon();
  }

  #appendControl(epoch: number, encode: (place: ControlBatchPlace) => Uint8Array): void {
    const baseOffset = this.#parts.log.logEndOffset;
    const timestamp = this.#parts.clock.nowMs();
    this.#parts.log.append(encode({ baseOffset, partitionLeaderEpoch: epoch, timestamp }));
    this.flushSoon();
  }

  #become(role: QuorumRole): void {
    const { nodeId } = this.#parts.state;
    this.#parts.lines.transition(this.#parts.state, role, this.#parts.clock.monotonicMs());
    const startsAfter = role.kind === 'leader' ? role.epochStartOffset : undefined;
    // Use the role of the effect, because the state may already have the next one.
    const leaderId = role.kind === 'resigned' ? undefined : leaderIdOf({ role, nodeId });
    this.#parts.delivery.announce({ leaderId, epoch: role.epoch }, startsAfter);
    this.#parts.fetches.wake();
  }

  #send(to: number, request: RaftRequest): void {
    this.#parts.transport.send(to, request).then(
      (response) => {
        const { state, lines } = this.#parts;
        // A voter may have led that epoch itself.
        const isNewcomer = state.role.kind === 'unattached' && !isVoter(state);
        if (isNewcomer && response.leaderId === state.nodeId) lines.leaderIsDouble();
        this.#parts.post({
          kind: 'response',
          from: to,
          request,
          response,
          nowMs: this.#parts.clock.monotonicMs(),
        });
      },
      () => {
        this.#parts.post({
          kind: 'request-failed',
          to,
          request,
          nowMs: this.#parts.clock.monotonicMs(),
        });
      },
    );
  }

  /** Installs a fetched snapshot, unless it is damaged or incomplete. */
  async #installSnapshot(id: OffsetAndEpoch): Promise<void> {
    if (await this.#parts.snapshots.install(id)) {
      this.#parts.delivery.restart();
      this.flushSoon();
    } else this.#parts.post({ kind: 'snapshot-refused', nowMs: this.#parts.clock.monotonicMs() });
  }

  /** Flushes the log, one flush at a time. Batches appended during a flush share the next one. */
  flushSoon(): void {
    this.#needsFlush = true;
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    this.#flush().catch(this.#parts.onFault);
  }

  async #flush(): Promise<void> {
    while (this.#needsFlush && !this.#parts.isDisposed()) {
      this.#needsFlush = false;
      const logEndOffset = this.#parts.log.logEndOffset;
      await this.#parts.log.flush();
      this.#parts.post({ kind: 'flushed', logEndOffset, nowMs: this.#parts.clock.monotonicMs() });
    }
    this.#isFlushing = false;
  }
}

type AwaitedEffect = { kind: 'persist' | 'truncate' | 'install-snapshot' };
