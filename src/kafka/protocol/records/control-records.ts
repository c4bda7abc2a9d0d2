import { encodeMessage } from '../codec.ts';
import { leaderChangeMessage } from '../schemas/records/leader-change-message.ts';
import type { RecordBatch } from './record-batch.ts';
import { RecordBatchBuilder } from './record-batch-builder.ts';
import { CorruptRecordError } from './record-errors.ts';
import type { DecodedRecord } from './record-iterator.ts';

/** Types of control records. The index is the number in the record's key (ControlRecordType). */
const controlRecordTypes = [
  'ABORT',
  'COMMIT',
  'LEADER_CHANGE',
  'SNAPSHOT_HEADER',
  'SNAPSHOT_FOOTER',
  'KRAFT_VERSION',
  'KRAFT_VOTERS',
] as const;
export type ControlRecordType = (typeof controlRecordTypes)[number];

const keyBytes = 4;
const endMarkerBytes = 6;

export interface EndTransactionMarker {
  readonly type: 'ABORT' | 'COMMIT';
  readonly coordinatorEpoch: number;
}

export interface LeaderChange {
  readonly leaderId: number;
  readonly voters: readonly number[];
  readonly grantingVoters: readonly number[];
}

export interface ControlRecord {
  readonly type: ControlRecordType;
  readonly value: Uint8Array;
}

/** Position and time of a control batch. */
export interface ControlBatchPlace {
  readonly baseOffset: number;
  readonly partitionLeaderEpoch: number;
  readonly timestamp: number;
}

/** Returns the type in a control record's key; undefined for newer types. Throws CorruptRecordError. */
export function controlRecordTypeOf(record: DecodedRecord): ControlRecordType | undefined {
  const { key } = record;
  if (key === null || key.length < keyBytes) {
    throw new CorruptRecordError('a control record has a key of at least four bytes');
  }
  return controlRecordTypeNumbered(viewOf(key).getInt16(2));
}

/** Returns undefined for newer types. */
export function controlRecordTypeNumbered(id: number): ControlRecordType | undefined {
  return controlRecordTypes[id];
}

/**
 * Returns the end marker of a transaction in a control batch; undefined if it has another type. Throws
 * CorruptRecordError.
 */
export function endMarkerOf(batch: RecordBatch): EndTransactionMarker | undefined {
  const record = batch.records().next().value;
  if (record === undefined) return undefined;
  const type = controlRecordTypeOf(record);
  if (type !== 'ABORT' && type !== 'COMMIT') return undefined;
  if (record.value === null || record.value.length < endMarkerBytes) {
    throw new CorruptRecordError('an end marker has a value of at least six bytes');
  }
  return { type, coordinatorEpoch: viewOf(record.value).getInt32(2) };
}

/** Encodes the COMMIT or ABORT marker that ends a transaction in a partition. */
export function endTransactionBatch(
  place: ControlBatchPlace,
  marker: EndTransactionMarker,
  producer: { readonly producerId: number; readonly producerEpoch: number },
): Uint8Array {
  const value = new Uint8Array(endMarkerBytes);
  viewOf(value).setInt32(2, marker.coordinatorEpoch);
  return controlBatch(place, [{ type: marker.type, value }], producer);
}

/**
 * Encodes the first batch of an epoch in the metadata log (KIP-595). LeaderChangeMessage has a version 1 with the
 * voters' directories. But Kafka up to 4.0 only reads and writes version 0, also with dynamic voters.
 */
export function leaderChangeBatch(
  place: ControlBatchPlace,
  change: LeaderChange,
  more: readonly ControlRecord[] = [],
): Uint8Array {
  const voters = change.voters.map((voterId) => ({ voterId }));
  const grantingVoters = change.grantingVoters.map((voterId) => ({ voterId }));
  const message = { version: 0, leaderId: change.leaderId, voters, grantingVoters };
  const value = encodeMessage(leaderChangeMessage, 0, message);
  return controlBatch(place, [{ type: 'LEADER_CHANGE', value }, ...more]);
}

/** Encodes control records as one batch. */
export function controlBatch(
  place: ControlBatchPlace,
  records: readonly ControlRecord[],
  producer?: { readonly producerId: number; readonly producerEpoch: number },
): Uint8Array {
  const { baseOffset, partitionLeaderEpoch, timestamp } = place;
  const sizeLimitBytes = records.reduce((sum, { value }) => sum + value.length + 64, 128);
  const builder = new RecordBatchBuilder({
    baseOffset,
    partitionLeaderEpoch,
    isControl: true,
    sizeLimitBytes,
  });
  for (const { type, value } of records) {
    const key = Uint8Array.of(0, 0, 0, controlRecordTypes.indexOf(type));
    builder.append(timestamp, key, value);
  }
  if (producer !== undefined) {
    builder.setProducerState({ ...producer, baseSequence: -1, isTransactional: true });
  }
  return builder.close();
}

/**
 * Encodes the first batch of a snapshot (KIP-630; SnapshotHeaderRecord v0). It also contains the voters if they are
 * known (KIP-853).
 */
export function snapshotHeaderBatch(
  place: ControlBatchPlace,
  lastContainedLogTimestamp: number,
  more: readonly ControlRecord[] = [],
): Uint8Array {
  const value = new Uint8Array(11);
  viewOf(value).setBigInt64(2, BigInt(lastContainedLogTimestamp));
  return controlBatch(place, [{ type: 'SNAPSHOT_HEADER', value }, ...more]);
}

/** Encodes the last batch of a snapshot. */
export function snapshotFooterBatch(place: ControlBatchPlace): Uint8Array {
  return controlBatch(place, [{ type: 'SNAPSHOT_FOOTER', value: new Uint8Array(3) }]);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
