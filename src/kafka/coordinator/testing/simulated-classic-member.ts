import {
  decodeAssignment,
  encodeAssignment,
  encodeSubscription,
} from '../../client/connection/consumer-protocol-codec.ts';
import { type ErrorCode, errorNameOf } from '../../protocol/error-codes.ts';
import type { LabMember, MemberWorld } from './lab-member.ts';

const heartbeatIntervalMs = 3_000;

/** A consumer with `group.protocol=classic` that gives up all partitions before each rebalance. */
export class SimulatedClassicMember implements LabMember {
  memberId = '';
  readonly owned = new Set<string>();
  readonly topics: readonly string[];
  isAlive = true;
  generationId = -1;
  readonly #lab: MemberWorld;

  constructor(lab: MemberWorld, topics: readonly string[]) {
    this.#lab = lab;
    this.topics = topics;
    this.#after(0, () => this.#join());
  }

  kill(): void {
    this.isAlive = false;
    this.owned.clear();
  }

  leave(): void {
    this.kill();
    const member = { memberId: this.memberId, groupInstanceId: null, reason: null };
    const { groupId, coordinator, caller } = this.#lab;
    coordinator.leaveGroup({ groupId, memberId: '', members: [member] }, caller);
  }

  #after(delayMs: number, step: () => Promise<void>): void {
    this.#lab.scheduler.after(delayMs, () => {
      if (this.isAlive) void step();
    });
  }

  async #join(): Promise<void> {
    this.owned.clear();
    const { groupId, coordinator, caller } = this.#lab;
    const metadata = encodeSubscription(
      { topics: this.topics, owned: [], userData: null },
      this.generationId,
    );
    const joined = await coordinator.joinGroup(
      {
        groupId,
        sessionTimeoutMs: 10_000,
        rebalanceTimeoutMs: 30_000,
        memberId: this.memberId,
        groupInstanceId: null,
        protocolType: 'consumer',
        protocols: [{ name: 'range', metadata }],
        reason: null,
      },
      caller,
    );
    const error = errorNameOf(joined.errorCode ?? 0);
    if (error !== 'NONE') {
      this.#retry(error, joined.memberId ?? '');
      return;
    }
    this.memberId = joined.memberId ?? '';
    this.generationId = joined.generationId ?? -1;
    const isLeader = joined.leader === this.memberId;
    await this.#sync(isLeader ? (joined.members ?? []).map(({ memberId = '' }) => memberId) : []);
  }

  /** The leader gives each partition to the next member. */
  async #sync(memberIds: readonly string[]): Promise<void> {
    const { groupId, coordinator } = this.#lab;
    const partitions = this.#lab.partitionsOf(this.topics);
    const response = await coordinator.syncGroup({
      groupId,
      generationId: this.generationId,
      memberId: this.memberId,
      groupInstanceId: null,
      protocolType: 'consumer',
      protocolName: 'range',
      assignments: memberIds.map((memberId, index) => ({
        memberId,
        assignment: encodeAssignment(partitions.filter((_, at) => at % memberIds.length === index)),
      })),
    });
    const error = errorNameOf(response.errorCode ?? 0);
    if (error !== 'NONE') {
      this.#retry(error, this.memberId);
      return;
    }
    if (!this.isAlive) return;
    for (const { topic, partition } of decodeAssignment(response.assignment ?? new Uint8Array(0))) {
      this.owned.add(`${topic}-${partition}`);
    }
    this.#lab.expectOneOwner();
    this.#after(heartbeatIntervalMs, () => this.#beat());
  }

  async #beat(): Promise<void> {
    await undefined;
    const { memberId, generationId } = this;
    const { groupId, coordinator } = this.#lab;
    const request = { groupId, memberId, generationId, groupInstanceId: null };
    const error = errorNameOf(coordinator.heartbeat(request).errorCode ?? 0);
    if (error === 'NONE') this.#after(heartbeatIntervalMs, () => this.#beat());
    else this.#retry(error, memberId);
  }

  #retry(error: ErrorCode, memberId: string): void {
    this.memberId = error === 'UNKNOWN_MEMBER_ID' ? '' : memberId;
    this.#after(100, () => this.#join());
  }
}
