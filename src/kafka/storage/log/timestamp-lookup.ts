import type { CompressionCodecs } from '../../protocol/records/compression.ts';
import type { RecordBatch } from '../../protocol/records/record-batch.ts';
import type { LogSegment } from './log-segment.ts';
import { scanBatches } from './segment-reader.ts';

export interface TimestampMatch {
  readonly timestamp: number;
  readonly offset: number;
  /** -1 if the batch has no leader epoch. */
  readonly leaderEpoch: number;
}

export interface TimestampLookup {
  readonly segments: readonly LogSegment[];
  readonly logStartOffset: number;
  readonly codecs: CompressionCodecs;
}

/** Returns the first record whose timestamp is at least `timestamp`. Rejects with CorruptRecordError and FileError. */
export async function findTimestamp(
  lookup: TimestampLookup,
  timestamp: number,
): Promise<TimestampMatch | undefined> {
  for (const segment of [...lookup.segments]) {
    if (segment.maxTimestamp < timestamp) continue;
    // All batches before this index entry are older than `timestamp`.
    const from = segment.timeIndex.lookup(timestamp - 1).offset;
    const start = segment.offsetIndex.lookup(Math.max(from, lookup.logStartOffset)).position;
    for await (const { batch } of scanBatches(segment.log, start, segment.sizeBytes)) {
      if (batch.maxTimestamp < timestamp || batch.lastOffset < lookup.logStartOffset) continue;
      const match = await matchIn(lookup, batch, timestamp);
      if (match !== undefined) return match;
    }
  }
  return undefined;
}

/** Returns the first record with the largest timestamp in the log. Deleted records do not count. */
export async function findOffsetOfMaxTimestamp(
  lookup: TimestampLookup,
): Promise<TimestampMatch | undefined> {
  let latest: LogSegment | undefined;
  for (const segment of lookup.segments) {
    if (segment.maxTimestamp > (latest?.maxTimestamp ?? -1)) latest = segment;
  }
  if (latest === undefined) return undefined;
  const { offsetOfMaxTimestamp, maxTimestamp } = latest;
  const start = latest.offsetIndex.lookup(offsetOfMaxTimestamp - 1).position;
  for await (const { batch } of scanBatches(latest.log, start, latest.sizeBytes)) {
    if (batch.lastOffset < offsetOfMaxTimestamp) continue;
    const match = await matchIn(lookup, batch, maxTimestamp);
    if (match !== undefined) return match;
    break;
  }
  // A segment's `maxTimestamp` may belong to a record before the log start offset.
  const remaining = await maxRemainingTimestamp(lookup);
  return remaining < 0 ? undefined : findTimestamp(lookup, remaining);
}

/** Returns the largest timestamp from the log start offset on, or -1. Reads only segments with deleted records. */
async function maxRemainingTimestamp(lookup: TimestampLookup): Promise<number> {
  const { logStartOffset } = lookup;
  let max = -1;
  for (const segment of [...lookup.segments]) {
    if (logStartOffset <= segment.baseOffset) {
      max = Math.max(max, segment.maxTimestamp);
      continue;
    }
    const start = segment.offsetIndex.lookup(logStartOffset).position;
    for await (const { batch } of scanBatches(segment.log, start, segment.sizeBytes)) {
      max = Math.max(max, await maxRemainingIn(lookup, batch));
    }
  }
  return max;
}

async function maxRemainingIn(
  { codecs, logStartOffset }: TimestampLookup,
  batch: RecordBatch,
): Promise<number> {
  if (logStartOffset <= batch.baseOffset) return batch.maxTimestamp;
  await codecs.prepare(batch.compressionType);
  let max = -1;
  for (const { offset, timestamp } of batch.records(codecs)) {
    if (logStartOffset <= offset) max = Math.max(max, timestamp);
  }
  return max;
}

async function matchIn(
  { codecs, logStartOffset }: TimestampLookup,
  batch: RecordBatch,
  timestamp: number,
): Promise<TimestampMatch | undefined> {
  await codecs.prepare(batch.compressionType);
  for (const record of batch.records(codecs)) {
    if (timestamp <= record.timestamp && logStartOffset <= record.offset) {
      const { offset } = record;
      return { timestamp: record.timestamp, offset, leaderEpoch: batch.partitionLeaderEpoch };
    }
  }
  return undefined;
}
