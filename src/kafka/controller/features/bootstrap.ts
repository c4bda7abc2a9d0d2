import { decodeSnapshot, encodeSnapshot } from '../../raft/log/raft-batches.ts';
import type { MetadataImage } from '../image/metadata-image.ts';
import {
  decodeMetadataRecord,
  encodeMetadataRecord,
  type MetadataRecordInput,
} from '../image/metadata-record.ts';
import { isTransactionSupported, isZkMigrationStateSupported } from './metadata-version.ts';
import { firstMigrationState, nextMigrationState, zkMigrationStateRecord } from './zk-migration.ts';

/** Encodes `bootstrap.checkpoint` as `kafka-storage.sh format` does. */
export function encodeBootstrapCheckpoint(metadataVersion: number, nowMs: number): Uint8Array {
  const record: MetadataRecordInput = {
    kind: 'FeatureLevelRecord',
    version: 0,
    message: { name: 'metadata.version', featureLevel: metadataVersion },
  };
  const content = { lastContainedLogTimestampMs: 0, values: [encodeMetadataRecord(record)] };
  return encodeSnapshot({ offset: 0, epoch: 0 }, content, nowMs);
}

/**
 * Decodes `bootstrap.checkpoint`: the first records of a cluster. Throws CorruptRecordError or DecodeError if the file
 * is damaged.
 */
export function decodeBootstrapCheckpoint(content: Uint8Array): readonly MetadataRecordInput[] {
  return decodeSnapshot({ offset: 0, epoch: 0 }, content).values.map(decodeMetadataRecord);
}

/**
 * Returns the records that a new active controller writes first, and a message about a migration from ZooKeeper
 * (`ActivationRecordsGenerator`). Throws ActivationError.
 */
export function activationOf(
  image: MetadataImage,
  bootstrap: readonly MetadataRecordInput[],
  isZkMigrationEnabled = false,
): { readonly records: readonly MetadataRecordInput[]; readonly message: string | undefined } {
  const records: MetadataRecordInput[] = [];
  if (image.openTransaction !== null) {
    records.push({ kind: 'AbortTransactionRecord', version: 0, message: { reason: 'failover' } });
  }
  if (image.features.size === 0) {
    const { state, message } = firstMigrationState(
      metadataVersionIn(bootstrap),
      isZkMigrationEnabled,
    );
    return { records: [...records, ...firstRecords(bootstrap, state)], message };
  }
  const { state, message } = nextMigrationState(image.zkMigrationState, isZkMigrationEnabled);
  if (state !== image.zkMigrationState) records.push(zkMigrationStateRecord(state));
  return { records, message };
}

/** Returns the first records of a cluster. They are one transaction, so that no broker sees only some of them. */
function firstRecords(
  bootstrap: readonly MetadataRecordInput[],
  zkMigrationState: number,
): readonly MetadataRecordInput[] {
  const level = metadataVersionIn(bootstrap);
  const records = [...bootstrap];
  if (isZkMigrationStateSupported(level)) records.push(zkMigrationStateRecord(zkMigrationState));
  if (!isTransactionSupported(level)) return records;
  return [
    { kind: 'BeginTransactionRecord', version: 0, message: { name: 'Bootstrap records' } },
    ...records,
    { kind: 'EndTransactionRecord', version: 0, message: {} },
  ];
}

function metadataVersionIn(records: readonly MetadataRecordInput[]): number {
  const levels = records.map((record) =>
    record.kind === 'FeatureLevelRecord' && record.message.name === 'metadata.version'
      ? (record.message.featureLevel ?? 0)
      : 0,
  );
  return Math.max(0, ...levels);
}
