import type {
  ClassicMemberMetadata,
  ConsumerGroupMemberMetadataValue,
} from '../../../protocol/schemas/records/consumer-group-member-metadata.ts';
import { noPartitions, type PartitionSets } from './partition-sets.ts';

/** How far a member is on the way to its target assignment. The wire format uses the numbers. */
export const memberStates = {
  /** It has all partitions of the target assignment. */
  STABLE: 0,
  /** It has to give up partitions first. */
  UNREVOKED_PARTITIONS: 1,
  /** It waits for partitions that other members have not given up yet. */
  UNRELEASED_PARTITIONS: 2,
  /** Written by a newer version. */
  UNKNOWN: 127,
} as const;
export type MemberState = (typeof memberStates)[keyof typeof memberStates];

/** The member epoch of a member that leaves. */
export const leaveGroupEpoch = -1;
/** The member epoch of a static member that leaves and is going to come back. */
export const leaveGroupStaticEpoch = -2;

/** A member of a consumer group (KIP-848). Never changed, only replaced. */
export interface ConsumerMember extends ConsumerGroupMemberMetadataValue {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly state: MemberState;
  readonly assignedPartitions: PartitionSets;
  readonly partitionsPendingRevocation: PartitionSets;
}

export function newConsumerMember(memberId: string): ConsumerMember {
  return {
    memberId,
    memberEpoch: 0,
    previousMemberEpoch: -1,
    state: memberStates.STABLE,
    instanceId: null,
    rackId: null,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: [],
    subscribedTopicRegex: null,
    rebalanceTimeoutMs: -1,
    serverAssignor: null,
    classicMemberMetadata: null,
    assignedPartitions: noPartitions,
    partitionsPendingRevocation: noPartitions,
  };
}

export function usesClassicProtocol({ classicMemberMetadata }: ConsumerMember): boolean {
  return classicMemberMetadata !== null;
}

export function hasSameSubscription(left: ConsumerMember, right: ConsumerMember): boolean {
  const names = new Set(left.subscribedTopicNames);
  return (
    (left.subscribedTopicRegex ?? '') === (right.subscribedTopicRegex ?? '') &&
    names.size === new Set(right.subscribedTopicNames).size &&
    right.subscribedTopicNames.every((name) => names.has(name))
  );
}

/** Whether two versions of a member have the same `ConsumerGroupMemberMetadataValue`. */
export function hasSameMetadata(left: ConsumerMember, right: ConsumerMember): boolean {
  return (
    left.instanceId === right.instanceId &&
    left.rackId === right.rackId &&
    left.clientId === right.clientId &&
    left.clientHost === right.clientHost &&
    left.rebalanceTimeoutMs === right.rebalanceTimeoutMs &&
    left.serverAssignor === right.serverAssignor &&
    hasSameSubscription(left, right) &&
    isSameClassic(left.classicMemberMetadata, right.classicMemberMetadata)
  );
}

function isSameClassic(
  left: ClassicMemberMetadata | null,
  right: ClassicMemberMetadata | null,
): boolean {
  if (left === null || right === null) return left === right;
  return (
    left.sessionTimeoutMs === right.sessionTimeoutMs &&
    left.supportedProtocols.length === right.supportedProtocols.length &&
    left.supportedProtocols.every(({ name, metadata }, index) => {
      const other = right.supportedProtocols[index];
      return (
        name === other?.name &&
        metadata.length === other.metadata.length &&
        metadata.every((byte, position) => byte === other.metadata[position])
      );
    })
  );
}
