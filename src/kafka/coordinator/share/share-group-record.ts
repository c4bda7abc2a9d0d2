import { decodeMessage, encodeMessage } from '../../protocol/codec.ts';
import type { MessageOf, MessageSchema } from '../../protocol/schema.ts';
import {
  shareGroupCurrentMemberAssignmentKey,
  shareGroupCurrentMemberAssignmentValue,
} from '../../protocol/schemas/records/share-group-current-member-assignment.ts';
import {
  shareGroupMemberMetadataKey,
  shareGroupMemberMetadataValue,
} from '../../protocol/schemas/records/share-group-member-metadata.ts';
import {
  shareGroupMetadataKey,
  shareGroupMetadataValue,
} from '../../protocol/schemas/records/share-group-metadata.ts';
import {
  shareGroupStatePartitionMetadataKey,
  shareGroupStatePartitionMetadataValue,
} from '../../protocol/schemas/records/share-group-state-partition-metadata.ts';
import { versionOf, withVersion } from '../group/record-version.ts';
import type { StoredRecord } from '../runtime/coordinator-log.ts';

// Simplified: Kafka also stores the target assignment. Here it follows from the members.
const schemas = {
  'share-group': [shareGroupMetadataKey, shareGroupMetadataValue],
  'share-member': [shareGroupMemberMetadataKey, shareGroupMemberMetadataValue],
  'share-assignment': [
    shareGroupCurrentMemberAssignmentKey,
    shareGroupCurrentMemberAssignmentValue,
  ],
  'share-partitions': [shareGroupStatePartitionMetadataKey, shareGroupStatePartitionMetadataValue],
} as const;
type Schemas = typeof schemas;

/** A share group's record in `__consumer_offsets`. A null value is a tombstone. */
export type ShareGroupRecord = {
  [Kind in keyof Schemas]: MessageOf<Schemas[Kind][0]> & {
    readonly kind: Kind;
    readonly value: MessageOf<Schemas[Kind][1]> | null;
  };
}[keyof Schemas];

export function isShareGroupRecord(record: { readonly kind: string }): record is ShareGroupRecord {
  return record.kind in schemas;
}

export function encodeShareGroupRecord(record: ShareGroupRecord): StoredRecord {
  const [keySchema, valueSchema] = schemas[record.kind];
  return {
    key: encode(keySchema, record),
    value: record.value && encode(valueSchema, record.value),
  };
}

/** Returns undefined for records of other types. Throws DecodeError. */
export function decodeShareGroupRecord({ key, value }: StoredRecord): ShareGroupRecord | undefined {
  const type = versionOf(key);
  const found = Object.entries(schemas).find(([, [{ versions }]]) => versions[0] === type);
  if (found === undefined) return undefined;
  const [kind, [keySchema, valueSchema]] = found;
  const record = { kind, ...decode(keySchema, key), value: value && decode(valueSchema, value) };
  return record as ShareGroupRecord;
}

function encode(schema: MessageSchema, message: object): Uint8Array {
  const [version] = schema.versions;
  return withVersion(version, encodeMessage(schema, version, message));
}

function decode(schema: MessageSchema, bytes: Uint8Array): object {
  return decodeMessage(schema, versionOf(bytes), bytes.subarray(2));
}
