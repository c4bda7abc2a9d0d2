import { decodeMessage, encodeMessage } from '../../../protocol/codec.ts';
import {
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupCurrentMemberAssignmentValue,
} from '../../../protocol/schemas/records/consumer-group-current-member-assignment.ts';
import {
  type ConsumerGroupMemberMetadataValue,
  consumerGroupMemberMetadataKey,
  consumerGroupMemberMetadataValue,
} from '../../../protocol/schemas/records/consumer-group-member-metadata.ts';
import {
  consumerGroupMetadataKey,
  consumerGroupMetadataValue,
} from '../../../protocol/schemas/records/consumer-group-metadata.ts';
import {
  consumerGroupPartitionMetadataKey,
  consumerGroupPartitionMetadataValue,
} from '../../../protocol/schemas/records/consumer-group-partition-metadata.ts';
import {
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMemberValue,
} from '../../../protocol/schemas/records/consumer-group-target-assignment-member.ts';
import {
  consumerGroupTargetAssignmentMetadataKey,
  consumerGroupTargetAssignmentMetadataValue,
} from '../../../protocol/schemas/records/consumer-group-target-assignment-metadata.ts';
import type { StoredRecord } from '../../runtime/coordinator-log.ts';
import { versionOf, withVersion } from '../record-version.ts';
import { type ConsumerMember, type MemberState, memberStates } from './consumer-member.ts';
import type { GroupTopic } from './group-topics.ts';
import { fromLists, type PartitionSets, toLists } from './partition-sets.ts';

/** Where a member of a consumer group is on the way to its target assignment. */
export type CurrentAssignment = Pick<
  ConsumerMember,
  | 'memberEpoch'
  | 'previousMemberEpoch'
  | 'state'
  | 'assignedPartitions'
  | 'partitionsPendingRevocation'
>;

interface OfGroup<Kind, Value> {
  readonly kind: Kind;
  readonly groupId: string;
  readonly value: Value | null;
}

interface OfMember<Kind, Value> extends OfGroup<Kind, Value> {
  readonly memberId: string;
}

/** The records of a consumer group (KIP-848) in `__consumer_offsets`. A null value is a tombstone. */
export type ConsumerRecord =
  | OfGroup<'group-epoch', number>
  | OfGroup<'subscription-metadata', readonly GroupTopic[]>
  | OfMember<'member', ConsumerGroupMemberMetadataValue>
  | OfGroup<'assignment-epoch', number>
  | OfMember<'target-assignment', PartitionSets>
  | OfMember<'current-assignment', CurrentAssignment>;

/** Kafka's key types, which are the versions of the keys' schemas. */
const keyTypes = {
  'group-epoch': 3,
  'subscription-metadata': 4,
  member: 5,
  'assignment-epoch': 6,
  'target-assignment': 7,
  'current-assignment': 8,
} as const satisfies Record<ConsumerRecord['kind'], number>;

export function isConsumerRecord(record: { readonly kind: string }): record is ConsumerRecord {
  return record.kind in keyTypes;
}

export function encodeConsumerRecord(record: ConsumerRecord): StoredRecord {
  const { value } = record;
  return {
    key: withVersion(keyTypes[record.kind], encodeKey(record)),
    value: value === null ? null : withVersion(0, encodeValue(record)),
  };
}

function encodeKey(record: ConsumerRecord): Uint8Array {
  const version = keyTypes[record.kind];
  switch (record.kind) {
    case 'group-epoch':
      return encodeMessage(consumerGroupMetadataKey, version, record);
    case 'subscription-metadata':
      return encodeMessage(consumerGroupPartitionMetadataKey, version, record);
    case 'member':
      return encodeMessage(consumerGroupMemberMetadataKey, version, record);
    case 'assignment-epoch':
      return encodeMessage(consumerGroupTargetAssignmentMetadataKey, version, record);
    case 'target-assignment':
      return encodeMessage(consumerGroupTargetAssignmentMemberKey, version, record);
    case 'current-assignment':
      return encodeMessage(consumerGroupCurrentMemberAssignmentKey, version, record);
  }
}

function encodeValue(record: ConsumerRecord): Uint8Array {
  switch (record.kind) {
    case 'group-epoch':
      return encodeMessage(consumerGroupMetadataValue, 0, { epoch: record.value ?? 0 });
    case 'subscription-metadata': {
      const topics = (record.value ?? []).map((topic) => ({ ...topic, partitionMetadata: [] }));
      return encodeMessage(consumerGroupPartitionMetadataValue, 0, { topics });
    }
    case 'member':
      return encodeMessage(consumerGroupMemberMetadataValue, 0, record.value ?? {});
    case 'assignment-epoch': {
      const assignmentEpoch = record.value ?? 0;
      return encodeMessage(consumerGroupTargetAssignmentMetadataValue, 0, { assignmentEpoch });
    }
    case 'target-assignment': {
      const topicPartitions = toLists(record.value ?? new Map());
      return encodeMessage(consumerGroupTargetAssignmentMemberValue, 0, { topicPartitions });
    }
    case 'current-assignment':
      return encodeCurrent(record.value);
  }
}

function encodeCurrent(value: CurrentAssignment | null): Uint8Array {
  return encodeMessage(consumerGroupCurrentMemberAssignmentValue, 0, {
    ...value,
    assignedPartitions: toLists(value?.assignedPartitions ?? new Map()),
    partitionsPendingRevocation: toLists(value?.partitionsPendingRevocation ?? new Map()),
  });
}

/** Returns undefined for keys of other types. Throws DecodeError for invalid bytes. */
export function decodeConsumerRecord({ key, value }: StoredRecord): ConsumerRecord | undefined {
  const bytes = key.subarray(2);
  const stored = value === null ? null : { version: versionOf(value), bytes: value.subarray(2) };
  switch (versionOf(key)) {
    case 3: {
      const { groupId } = decodeMessage(consumerGroupMetadataKey, 3, bytes);
      const decoded =
        stored && decodeMessage(consumerGroupMetadataValue, stored.version, stored.bytes);
      return { kind: 'group-epoch', groupId, value: decoded?.epoch ?? null };
    }
    case 4: {
      const { groupId } = decodeMessage(consumerGroupPartitionMetadataKey, 4, bytes);
      const schema = consumerGroupPartitionMetadataValue;
      const decoded = stored && decodeMessage(schema, stored.version, stored.bytes);
      return { kind: 'subscription-metadata', groupId, value: decoded?.topics ?? null };
    }
    case 5: {
      const ids = decodeMessage(consumerGroupMemberMetadataKey, 5, bytes);
      const schema = consumerGroupMemberMetadataValue;
      const decoded = stored && decodeMessage(schema, stored.version, stored.bytes);
      return { kind: 'member', ...ids, value: decoded };
    }
    case 6: {
      const { groupId } = decodeMessage(consumerGroupTargetAssignmentMetadataKey, 6, bytes);
      const schema = consumerGroupTargetAssignmentMetadataValue;
      const decoded = stored && decodeMessage(schema, stored.version, stored.bytes);
      return { kind: 'assignment-epoch', groupId, value: decoded?.assignmentEpoch ?? null };
    }
    case 7: {
      const ids = decodeMessage(consumerGroupTargetAssignmentMemberKey, 7, bytes);
      const schema = consumerGroupTargetAssignmentMemberValue;
      const decoded = stored && decodeMessage(schema, stored.version, stored.bytes);
      const partitions = decoded && fromLists(decoded.topicPartitions);
      return { kind: 'target-assignment', ...ids, value: partitions };
    }
    case 8: {
      const ids = decodeMessage(consumerGroupCurrentMemberAssignmentKey, 8, bytes);
      return { kind: 'current-assignment', ...ids, value: stored && decodeCurrent(stored) };
    }
    default:
      return undefined;
  }
}

function decodeCurrent({ version, bytes }: { version: number; bytes: Uint8Array }) {
  const decoded = decodeMessage(consumerGroupCurrentMemberAssignmentValue, version, bytes);
  return {
    memberEpoch: decoded.memberEpoch,
    previousMemberEpoch: decoded.previousMemberEpoch,
    state: stateOf(decoded.state),
    assignedPartitions: fromLists(decoded.assignedPartitions),
    partitionsPendingRevocation: fromLists(decoded.partitionsPendingRevocation),
  };
}

function stateOf(value: number): MemberState {
  return Object.values(memberStates).find((state) => state === value) ?? memberStates.UNKNOWN;
}
