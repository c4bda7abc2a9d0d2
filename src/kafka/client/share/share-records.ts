import type { CompressionCodecs } from '../../protocol/records/compression.ts';
import { batchesOf, type TimestampType } from '../../protocol/records/record-batch.ts';
import type { DecodedRecord } from '../../protocol/records/record-iterator.ts';
import type { AcquiredRecords, OffsetRange } from '../../protocol/share-records.ts';
import { BrokerError } from '../connection/client-errors.ts';
import type { TopicPartition } from '../connection/topic-partition.ts';

export type AcknowledgeType = 'accept' | 'release' | 'reject';

interface DeliveredRecord extends DecodedRecord {
  readonly timestampType: TimestampType;
  /** 1 for the first delivery. */
  readonly deliveryCount: number;
}

export interface ShareRecord extends DeliveredRecord, TopicPartition {
  /** Notes the outcome. The consumer sends it with its next `poll`, `commit` or `close`. */
  acknowledge(type: AcknowledgeType): void;
}

/**
 * Returns the acquired records of a response's batches, which may also hold records of other members. `gaps` are the
 * acquired offsets without a record.
 */
export async function decodeAcquired(
  bytes: Uint8Array,
  acquired: readonly AcquiredRecords[],
  codecs: CompressionCodecs,
): Promise<{ records: readonly DeliveredRecord[]; gaps: readonly OffsetRange[] }> {
  const records: DeliveredRecord[] = [];
  for (const batch of batchesOf(bytes)) {
    if (!batch.hasValidCrc()) throw new BrokerError('CORRUPT_MESSAGE');
    if (batch.isControl) continue;
    if (batch.isCompressed) await codecs.prepare(batch.compressionType);
    for (const { offset, timestamp, key, value, headers } of batch.records(codecs)) {
      const deliveryCount = acquired.find((range) => contains(range, offset))?.deliveryCount;
      if (deliveryCount === undefined) continue;
      records.push({
        offset,
        timestamp,
        key,
        value,
        headers,
        deliveryCount,
        timestampType: batch.timestampType,
      });
    }
  }
  const offsets = records.map(({ offset }) => offset);
  return { records, gaps: acquired.flatMap((range) => gapsIn(range, offsets)) };
}

function gapsIn(range: OffsetRange, offsets: readonly number[]): readonly OffsetRange[] {
  const gaps: OffsetRange[] = [];
  let { firstOffset } = range;
  for (const offset of [...offsets.filter((each) => contains(range, each)), range.lastOffset + 1]) {
    if (firstOffset < offset) gaps.push({ firstOffset, lastOffset: offset - 1 });
    firstOffset = offset + 1;
  }
  return gaps;
}

function contains({ firstOffset, lastOffset }: OffsetRange, offset: number): boolean {
  return firstOffset <= offset && offset <= lastOffset;
}
