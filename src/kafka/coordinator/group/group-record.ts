import { decodeMessage, encodeMessage } from '../../protocol/codec.ts';
import {
  type GroupMetadataValue,
  groupMetadataKey,
  groupMetadataValue,
} from '../../protocol/schemas/records/group-metadata.ts';
import {
  type OffsetCommitValue,
  offsetCommitKey,
  offsetCommitValue,
} from '../../protocol/schemas/records/offset-commit.ts';
import type { StoredRecord } from '../runtime/coordinator-log.ts';
import {
  decodeShareGroupRecord,
  encodeShareGroupRecord,
  isShareGroupRecord,
  type ShareGroupRecord,
} from '../share/share-group-record.ts';
import {
  type ConsumerRecord,
  decodeConsumerRecord,
  encodeConsumerRecord,
  isConsumerRecord,
} from './consumer/consumer-record.ts';
import { versionOf, withVersion } from './record-version.ts';

export type GroupMetadata = GroupMetadataValue;

export interface OffsetKey {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
}

/** A record of `__consumer_offsets`. A null value is a tombstone. */
export type GroupRecord =
  | ({ readonly kind: 'offset-commit'; readonly value: OffsetCommitValue | null } & OffsetKey)
  | {
      readonly kind: 'group-metadata';
      readonly groupId: string;
      readonly value: GroupMetadata | null;
    }
  | ConsumerRecord
  | ShareGroupRecord;

// Kafka 3.8 writes these versions with every metadata.version of KRaft (KIP-211, KIP-345). We also read older ones.
const offsetKeyVersion = 1;
const groupKeyVersion = 2;
const groupValueVersion = 3;

export function groupMetadataRecord(groupId: string, value: GroupMetadata | null): GroupRecord {
  return { kind: 'group-metadata', groupId, value };
}

export function encodeGroupRecord(record: GroupRecord): StoredRecord {
  if (isShareGroupRecord(record)) return encodeShareGroupRecord(record);
  if (isConsumerRecord(record)) return encodeConsumerRecord(record);
  if (record.kind === 'group-metadata') {
    const { groupId, value } = record;
    return {
      key: withVersion(
        groupKeyVersion,
        encodeMessage(groupMetadataKey, groupKeyVersion, { group: groupId }),
      ),
      value:
        value === null
          ? null
          : withVersion(
              groupValueVersion,
              encodeMessage(groupMetadataValue, groupValueVersion, value),
            ),
    };
  }
  const { groupId: group, topic, partition, value } = record;
  const key = encodeMessage(offsetCommitKey, offsetKeyVersion, { group, topic, partition });
  return {
    key: withVersion(offsetKeyVersion, key),
    value: value === null ? null : encodeOffset(value),
  };
}

/** Returns undefined for records of an unknown type. Throws DecodeError for invalid bytes. */
export function decodeGroupRecord({ key, value }: StoredRecord): GroupRecord | undefined {
  const type = versionOf(key);
  if (type === 0 || type === offsetKeyVersion) {
    const { group, topic, partition } = decodeMessage(offsetCommitKey, type, key.subarray(2));
    const decoded = value === null ? null : decodeOffset(value);
    return { kind: 'offset-commit', groupId: group, topic, partition, value: decoded };
  }
  if (type === groupKeyVersion) {
    const { group } = decodeMessage(groupMetadataKey, groupKeyVersion, key.subarray(2));
    const decoded =
      value === null
        ? null
        : decodeMessage(groupMetadataValue, versionOf(value), value.subarray(2));
    return groupMetadataRecord(group, decoded);
  }
  return decodeConsumerRecord({ key, value }) ?? decodeShareGroupRecord({ key, value });
}

function encodeOffset(value: OffsetCommitValue): Uint8Array {
  // Only v1 has an expiry time. It is needed for OffsetCommit v2 to v4 with a retention time.
  const version = value.expireTimestamp === -1 ? 3 : 1;
  return withVersion(version, encodeMessage(offsetCommitValue, version, value));
}

function decodeOffset(value: Uint8Array): OffsetCommitValue {
  return decodeMessage(offsetCommitValue, versionOf(value), value.subarray(2));
}
