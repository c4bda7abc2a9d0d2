import type { Clock } from '../../../base/clock.ts';
import type { FileSystem } from '../../../base/file-system.ts';
import type { CompressionCodecs } from '../../protocol/records/compression.ts';
import { RecordBatch } from '../../protocol/records/record-batch.ts';
import { summarize } from '../log/append-info.ts';
import { cleanedSuffix } from '../log/log-file-names.ts';
import { LogSegment } from '../log/log-segment.ts';
import type { PartitionLog } from '../log/partition-log.ts';
import { scanBatches } from '../log/segment-reader.ts';
import { BatchFilter } from './batch-filter.ts';
import type { CleanableLog } from './cleanable-log.ts';
import type { CompactionRules } from './compaction-rules.ts';
import { OffsetMap } from './offset-map.ts';
import { TransactionTracker } from './transaction-tracker.ts';

export interface CleaningPorts {
  readonly files: FileSystem;
  readonly clock: Clock;
  readonly codecs: CompressionCodecs;
  readonly rules: CompactionRules;
  /** `log.cleaner.dedupe.buffer.size` */
  readonly dedupeBufferBytes: number;
  /** Called with the size of each batch that is read. Resolves when cleaning may continue. */
  readonly throttle: (bytes: number) => Promise<void>;
}

export interface CleaningResult {
  /** Everything before this offset is now clean. */
  readonly endOffset: number;
  readonly readBytes: number;
  readonly writtenBytes: number;
}

/**
 * Keeps the newest record of each key in the cleanable part of a log (Kafka's `Cleaner`). Offsets never change. Returns
 * undefined if the log was truncated or deleted in the meantime. Rejects with FileError and CorruptRecordError.
 */
export async function cleanLog(
  cleanable: CleanableLog,
  ports: CleaningPorts,
): Promise<CleaningResult | undefined> {
  const { log, firstUncleanableOffset } = cleanable;
  const segments = log.segments.filter(({ baseOffset }) => baseOffset < firstUncleanableOffset);
  const offsets = await newestOffsets(cleanable, segments, ports);
  const endOffset = offsets.latestOffset + 1;
  const aborted = log.abortedTransactions(log.logStartOffset, firstUncleanableOffset);
  const transactions = new TransactionTracker(aborted);
  const filter = new BatchFilter({
    offsets,
    transactions,
    producers: log.producers,
    codecs: ports.codecs,
    nowMs: ports.clock.nowMs(),
    rules: ports.rules,
    deleteRetentionMs: log.config.deleteRetentionMs,
  });
  let readBytes = 0;
  let writtenBytes = 0;
  for (const group of groupsOf(segments, log, endOffset)) {
    readBytes += group.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    const cleaned = await cleanGroup(log, group, { ...ports, filter, transactions });
    if (cleaned === undefined) return undefined;
    writtenBytes += cleaned.sizeBytes;
  }
  return { endOffset, readBytes, writtenBytes };
}

/** Reads the dirty part of the log. Stops early if the map is full; the next cleaning continues from there. */
async function newestOffsets(
  { log, firstDirtyOffset, firstUncleanableOffset }: CleanableLog,
  segments: readonly LogSegment[],
  { codecs, dedupeBufferBytes, throttle }: CleaningPorts,
): Promise<OffsetMap> {
  const offsets = new OffsetMap(dedupeBufferBytes);
  offsets.latestOffset = firstDirtyOffset - 1;
  const aborted = log.abortedTransactions(firstDirtyOffset, firstUncleanableOffset);
  const transactions = new TransactionTracker(aborted);
  for (const segment of segments) {
    const start = segment.offsetIndex.lookup(firstDirtyOffset).position;
    for await (const { batch } of scanBatches(segment.log, start, segment.sizeBytes)) {
      if (batch.lastOffset < firstDirtyOffset) continue;
      await throttle(batch.sizeBytes);
      if (batch.isControl) transactions.isMarkerOfEmptyTransaction(batch);
      else if (!transactions.isAborted(batch) && !(await putAll(offsets, batch, codecs))) {
        return offsets;
      }
      offsets.latestOffset = batch.lastOffset;
    }
  }
  offsets.latestOffset = Math.max(offsets.latestOffset, firstUncleanableOffset - 1);
  return offsets;
}

/** Returns false when the map is full. */
async function putAll(
  offsets: OffsetMap,
  batch: RecordBatch,
  codecs: CompressionCodecs,
): Promise<boolean> {
  if (batch.isCompressed) await codecs.prepare(batch.compressionType);
  for (const { key, offset } of batch.records(codecs)) {
    if (key !== null && !offsets.put(key, offset)) return false;
  }
  return true;
}

/** Groups neighbouring segments that fit into one, so that a log does not end up as many small files. */
function groupsOf(
  segments: readonly LogSegment[],
  { config }: PartitionLog,
  endOffset: number,
): readonly (readonly LogSegment[])[] {
  const groups: LogSegment[][] = [];
  let sizeBytes = 0;
  for (const [index, segment] of segments.entries()) {
    if (endOffset <= segment.baseOffset) break;
    const group = groups.at(-1);
    const nextOffset = segments[index + 1]?.baseOffset ?? endOffset;
    const fits =
      sizeBytes + segment.sizeBytes <= config.segmentBytes &&
      group?.[0]?.canHoldOffset(nextOffset) === true;
    if (group !== undefined && fits) group.push(segment);
    else groups.push([segment]);
    sizeBytes = fits ? sizeBytes + segment.sizeBytes : segment.sizeBytes;
  }
  return groups;
}

async function cleanGroup(
  log: PartitionLog,
  group: readonly LogSegment[],
  ports: CleaningPorts & { filter: BatchFilter; transactions: TransactionTracker },
): Promise<LogSegment | undefined> {
  const { files, clock, codecs, filter, transactions, throttle } = ports;
  const [first] = group;
  const last = group.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const cleaned = LogSegment.create(files, log.folder, {
    baseOffset: first.baseOffset,
    nowMs: clock.nowMs(),
    ending: cleanedSuffix,
  });
  try {
    for (const segment of group) {
      for await (const { batch } of scanBatches(segment.log, 0, segment.sizeBytes)) {
        await throttle(batch.sizeBytes);
        if (batch.isCompressed) await codecs.prepare(batch.compressionType);
        const left = filter.apply(batch);
        if (left === undefined) continue;
        cleaned.append(left, summarize([new RecordBatch(left)]), log.config.indexIntervalBytes);
      }
    }
    for (const aborted of transactions.retained.splice(0)) {
      cleaned.openTransactionIndex(files, log.folder, cleanedSuffix).append(aborted);
    }
    cleaned.sealIndexes();
    cleaned.modifiedAtMs = last.modifiedAtMs;
    await cleaned.flush();
  } catch (error) {
    await discard(cleaned, files, log.folder);
    throw error;
  }
  if (await log.replaceSegments(group, cleaned)) return cleaned;
  await cleaned.abandon();
  return undefined;
}

async function discard(cleaned: LogSegment, files: FileSystem, folder: string): Promise<void> {
  await cleaned.abandon();
  for (const path of cleaned.pathsIn(folder)) await files.remove(`${path}${cleanedSuffix}`);
}
