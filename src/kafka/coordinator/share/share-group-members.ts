import type { Clock } from '../../../base/clock.ts';
import type { Logger } from '../../../base/logger.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import type {
  ShareGroupHeartbeatRequest,
  shareGroupHeartbeatResponse,
} from '../../protocol/schemas/76-share-group-heartbeat.ts';
import type { Caller } from '../runtime/shard-context.ts';
import type { ShareGroup } from './share-group.ts';
import type { ShareGroupOffsets } from './share-group-offsets.ts';
import type { ShareGroupStore } from './share-group-store.ts';
import { errorFieldsOf, shareError } from './share-state.ts';
import { assignmentOf } from './simple-assignor.ts';

type Response = MessageInput<typeof shareGroupHeartbeatResponse>;

interface MemberPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly nodeId: number;
  readonly store: ShareGroupStore;
  readonly offsets: ShareGroupOffsets;
  /** `group.share.max.size` */
  readonly membersMax: number;
  configOf(groupId: string): {
    readonly heartbeatIntervalMs: number;
    readonly sessionTimeoutMs: number;
  };
}

const joinEpoch = 0;
const leaveEpoch = -1;
/** The heartbeat interval of a member that waits for new partitions. In Kafka, it waits a whole interval. */
const waitingIntervalMs = 200;

/** The membership of share groups. Members share partitions, so none has to revoke one before another gets it. */
export class ShareGroupMembers {
  readonly #ports: MemberPorts;
  /** The time of each member's last heartbeat. A group that is loaded again starts anew. */
  readonly #heartbeats = new WeakMap<ShareGroup, Map<string, number>>();

  constructor(ports: MemberPorts) {
    this.#ports = ports;
  }

  /** Resolves when the group's changes are committed. Rejects with GroupError. */
  async heartbeat(request: ShareGroupHeartbeatRequest, caller: Caller): Promise<Response> {
    checkHeartbeat(request);
    const { groupId, memberId, memberEpoch } = request;
    const group = memberEpoch === joinEpoch ? this.#groupToJoin(request) : this.#groupOf(request);
    if (memberEpoch === leaveEpoch) {
      await this.#remove(group, memberId, 'left the share group');
      return { memberId, memberEpoch };
    }
    this.#heartbeatsOf(group).set(memberId, this.#ports.clock.monotonicMs());
    await this.#updateMember(group, request, caller);
    return await this.#assign(this.#ports.store.get(groupId), request);
  }

  /** Removes the members whose sessions have expired. */
  expire(): void {
    const { store, clock, configOf } = this.#ports;
    const nowMs = clock.monotonicMs();
    for (const group of store.all()) {
      const heartbeats = this.#heartbeatsOf(group);
      for (const memberId of group.members.keys()) {
        const lastMs = heartbeats.get(memberId) ?? nowMs;
        heartbeats.set(memberId, lastMs);
        if (nowMs - lastMs < configOf(group.groupId).sessionTimeoutMs) continue;
        const reason = 'fenced from the group because the member session expired';
        this.#remove(group, memberId, reason).catch(errorFieldsOf);
      }
    }
  }

  #groupToJoin({ groupId, memberId }: ShareGroupHeartbeatRequest): ShareGroup {
    const { store, offsets, membersMax } = this.#ports;
    const group = store.getOrNew(groupId);
    if (offsets.isLocked(groupId)) throw shareError('COORDINATOR_LOAD_IN_PROGRESS');
    if (group.members.size < membersMax || group.members.has(memberId)) return group;
    throw shareError(
      'GROUP_MAX_SIZE_REACHED',
      `The share group has reached its maximum capacity of ${membersMax} members.`,
    );
  }

  #groupOf({ groupId, memberId, memberEpoch }: ShareGroupHeartbeatRequest): ShareGroup {
    const group = this.#ports.store.get(groupId);
    if (!group.members.has(memberId)) throw unknownMember(group, memberId);
    const known = group.assignments.get(memberId);
    // A member with the previous epoch has missed a response.
    if ([leaveEpoch, known?.memberEpoch, known?.previousMemberEpoch].includes(memberEpoch))
      return group;
    throw shareError(
      'FENCED_MEMBER_EPOCH',
      `The share group member has the epoch ${memberEpoch}, but the group coordinator expects ${known?.memberEpoch ?? joinEpoch}. The member must abandon all its partitions and rejoin.`,
    );
  }

  async #updateMember(
    group: ShareGroup,
    { groupId, memberId, rackId, subscribedTopicNames }: ShareGroupHeartbeatRequest,
    { clientId, clientHost }: Caller,
  ): Promise<void> {
    const known = group.members.get(memberId);
    const value = {
      rackId: rackId ?? known?.rackId ?? null,
      clientId,
      clientHost,
      subscribedTopicNames: [
        ...new Set(subscribedTopicNames ?? known?.subscribedTopicNames),
      ].sort(),
    };
    if (isSame(value, known)) return;
    await this.#ports.store.advance(group, [{ kind: 'share-member', groupId, memberId, value }]);
    if (known === undefined) this.#log(group, `Member ${memberId} joins the share group.`);
  }

  async #assign(group: ShareGroup, request: ShareGroupHeartbeatRequest): Promise<Response> {
    const { store, offsets, configOf } = this.#ports;
    const { groupId, memberId, memberEpoch: previousMemberEpoch } = request;
    const member = group.members.get(memberId);
    if (member === undefined) throw unknownMember(group, memberId);
    const isWaiting = offsets.initializeMissing(group, member.subscribedTopicNames);
    const { epoch: memberEpoch, members, initializedTopics, assignments } = group;
    const assignedPartitions = assignmentOf(memberId, members, store.existing(initializedTopics));
    const hasChanged =
      memberEpoch !== previousMemberEpoch ||
      !isSame(assignedPartitions, assignments.get(memberId)?.assignedPartitions);
    if (hasChanged) {
      const value = { memberEpoch, previousMemberEpoch, state: 0, assignedPartitions };
      await store.commit(groupId, [{ kind: 'share-assignment', groupId, memberId, value }]);
    }
    // A member repeats its subscription after an error, and then needs its assignment again.
    const needsAssignment = hasChanged || request.subscribedTopicNames !== null;
    return {
      memberId,
      memberEpoch,
      heartbeatIntervalMs: isWaiting ? waitingIntervalMs : configOf(groupId).heartbeatIntervalMs,
      assignment: needsAssignment ? { topicPartitions: assignedPartitions } : null,
    };
  }

  async #remove(group: ShareGroup, memberId: string, reason: string): Promise<void> {
    const { groupId } = group;
    this.#heartbeatsOf(group).delete(memberId);
    await this.#ports.store.advance(group, [
      { kind: 'share-assignment', groupId, memberId, value: null },
      { kind: 'share-member', groupId, memberId, value: null },
    ]);
    this.#log(group, `Member ${memberId} ${reason}.`);
  }

  #heartbeatsOf(group: ShareGroup): Map<string, number> {
    const heartbeats = this.#heartbeats.get(group) ?? new Map<string, number>();
    this.#heartbeats.set(group, heartbeats);
    return heartbeats;
  }

  #log({ groupId }: ShareGroup, message: string): void {
    const { logger, nodeId } = this.#ports;
    const source = 'org.apache.kafka.coordinator.group.GroupMetadataManager';
    logger.log('INFO', source, `[GroupCoordinator id=${nodeId}] [GroupId ${groupId}] ${message}`);
  }
}

function checkHeartbeat(request: ShareGroupHeartbeatRequest): void {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
  for (const [field, text] of Object.entries({
    MemberId: memberId,
    GroupId: groupId,
    RackId: rackId,
  })) {
    if (text?.trim() === '') throw shareError('INVALID_REQUEST', `${field} can't be empty.`);
  }
  if (memberEpoch < leaveEpoch) throw shareError('INVALID_REQUEST', 'MemberEpoch is invalid.');
  if (memberEpoch === joinEpoch && !subscribedTopicNames?.length) {
    throw shareError('INVALID_REQUEST', 'SubscribedTopicNames must be set in first request.');
  }
}

function unknownMember({ groupId }: ShareGroup, memberId: string): Error {
  return shareError('UNKNOWN_MEMBER_ID', `Member ${memberId} is not a member of group ${groupId}.`);
}

function isSame<T>(value: T, other: T | undefined): boolean {
  return JSON.stringify(value) === JSON.stringify(other);
}
