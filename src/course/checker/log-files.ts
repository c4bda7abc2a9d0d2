import type { FileSystem } from '../../base/file-system.ts';
import { metadataRecordToJson } from '../../kafka/protocol/metadata-record-json.ts';
import type { BatchAt } from '../../kafka/storage/log/segment-reader.ts';
import { batchLine, recordLine } from '../../kafka/tools/dump/dump-log-file.ts';
import { decodeMetadata } from '../../kafka/tools/dump/record-decoders.ts';
import { scanWhole } from '../../kafka/tools/dump/scan-whole.ts';
import type { Batch, BatchRange, MetadataRecord } from '../model/checks/machine.ts';

export async function readBatches(
  files: FileSystem,
  path: string,
  { first, last = Number.POSITIVE_INFINITY }: BatchRange = {},
): Promise<readonly Batch[]> {
  const read: BatchAt[] = [];
  for await (const each of batchesIn(files, path)) {
    if (read.push(each) === first) break;
    if (last < read.length) read.shift();
  }
  return read.map(({ batch, position }) => ({
    baseOffset: batch.baseOffset,
    lastOffset: batch.lastOffset,
    count: batch.recordCount,
    sizeBytes: batch.sizeBytes,
    compression: batch.compressionType,
    producerId: batch.producerId,
    leaderEpoch: batch.partitionLeaderEpoch,
    firstTimestamp: batch.baseTimestamp,
    maxTimestamp: batch.maxTimestamp,
    text: batchLine(batch, position),
  }));
}

export async function readMetadata(files: FileSystem, path: string): Promise<MetadataRecord[]> {
  const records: MetadataRecord[] = [];
  for await (const { batch } of batchesIn(files, path)) {
    if (batch.isControl) continue;
    for (const { offset, timestamp, value } of batch.records()) {
      if (value === null) continue;
      const { type, data } = JSON.parse(metadataRecordToJson(value));
      if (type !== 'NO_OP_RECORD') records.push({ offset, timestamp, type, data });
    }
  }
  return records;
}

export async function dumpMetadata(files: FileSystem, path: string): Promise<string> {
  const options = { skipsRecordMetadata: false, decoder: decodeMetadata };
  const lines: string[] = [];
  for await (const { batch, position } of batchesIn(files, path)) {
    lines.push(batchLine(batch, position));
    for (const [index, record] of [...batch.records()].entries())
      lines.push(recordLine(batch, record, { index, options }));
  }
  return lines.join('\n');
}

async function* batchesIn(files: FileSystem, path: string): AsyncGenerator<BatchAt> {
  const file = await files.open(path);
  try {
    yield* scanWhole(file, file.sizeBytes);
  } finally {
    await file.close();
  }
}
