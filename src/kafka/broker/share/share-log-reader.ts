import { FileError } from '../../../base/file-system.ts';
import { resetDurationMs } from '../../controller/schemas/share-configs.ts';
import { shareError } from '../../coordinator/share/share-state.ts';
import { batchesOf, type RecordBatch } from '../../protocol/records/record-batch.ts';
import { CorruptRecordError } from '../../protocol/records/record-errors.ts';
import { type OffsetRange, sizeOfRange } from '../../protocol/share-records.ts';
import type { Partition } from '../replication/partition.ts';
import type { Isolation } from '../replication/partition-types.ts';

const readBytesMin = 65_536;

/**
 * Reads a partition's log for a share group. A share fetch asks for a number of records, and its limit in bytes is
 * usually far higher. So each read is sized by the records of the previous one. Methods reject with GroupError.
 */
export class ShareLogReader {
  readonly #partition: Partition;
  #bytesPerOffset = 1_024;
  #batchBytes = 0;

  constructor(partition: Partition) {
    this.#partition = partition;
  }

  /** Returns the offset for a value of `share.auto.offset.reset`. */
  async resetOffset(strategy: string, nowMs: number): Promise<number> {
    const { log } = this.#partition;
    if (strategy === 'earliest') return log.logStartOffset;
    const durationMs = resetDurationMs(strategy);
    if (durationMs === undefined) return log.highWatermark;
    const found = await log.offsetForTimestamp(nowMs - durationMs).catch(rethrowForClient);
    return Math.min(found?.offset ?? log.highWatermark, log.highWatermark);
  }

  /** Returns the first batches of a range. If compaction has emptied the range, returns the batch after it. */
  async read(
    range: OffsetRange,
    maxBytes: number,
    isolation: Isolation,
  ): Promise<readonly RecordBatch[]> {
    const { firstOffset, lastOffset } = range;
    const endOffset = this.#partition.endOffsetFor(isolation);
    const expected = Math.ceil(sizeOfRange(range) * this.#bytesPerOffset) + this.#batchBytes;
    const bytes = Math.min(maxBytes, Math.max(readBytesMin, expected));
    const batches = await this.#read(firstOffset, Math.min(lastOffset + 1, endOffset), bytes);
    const [first, last] = [batches[0], batches.at(-1)];
    if (first === undefined || last === undefined)
      return await this.#read(firstOffset, endOffset, 0);
    this.#bytesPerOffset = bytesBetween(first, last).length / (last.nextOffset - first.baseOffset);
    this.#batchBytes = last.sizeBytes;
    return batches;
  }

  /** Returns the offsets without records for consumers: those that compaction removed, markers and aborted records. */
  undeliverable(
    fetchOffset: number,
    batches: readonly RecordBatch[],
    isolation: Isolation,
  ): readonly OffsetRange[] {
    const endOffset = batches.at(-1)?.nextOffset ?? fetchOffset;
    const aborted =
      isolation === 'committed' ? this.#partition.abortedTransactions(fetchOffset, endOffset) : [];
    const isAborted = ({ producerId, baseOffset }: RecordBatch) =>
      aborted.some(
        (each) =>
          each.producerId === producerId &&
          each.firstOffset <= baseOffset &&
          baseOffset <= each.lastOffset,
      );
    const ranges: OffsetRange[] = [];
    let firstOffset = fetchOffset;
    for (const batch of batches) {
      const isSkipped =
        batch.isControl || batch.recordCount === 0 || (batch.isTransactional && isAborted(batch));
      const lastOffset = isSkipped ? batch.lastOffset : batch.baseOffset - 1;
      if (firstOffset <= lastOffset) ranges.push({ firstOffset, lastOffset });
      firstOffset = batch.nextOffset;
    }
    return ranges;
  }

  async #read(offset: number, upTo: number, maxBytes: number): Promise<readonly RecordBatch[]> {
    const options = { upTo, minOneMessage: true };
    const read = await this.#partition.log.read(offset, maxBytes, options).catch(rethrowForClient);
    return read.kind === 'error' ? [] : [...batchesOf(read.bytes)];
  }
}

/** Returns the batches of one read that hold the ascending ranges, without a copy. */
export function bytesOfRanges(
  batches: readonly RecordBatch[],
  ranges: readonly OffsetRange[],
): Uint8Array | undefined {
  const [from, to] = [ranges[0], ranges.at(-1)];
  const first = from && batches.find(({ lastOffset }) => from.firstOffset <= lastOffset);
  const last = to && batches.findLast(({ baseOffset }) => baseOffset <= to.lastOffset);
  return first && last && bytesBetween(first, last);
}

function bytesBetween({ bytes: first }: RecordBatch, { bytes: last }: RecordBatch): Uint8Array {
  return new Uint8Array(
    first.buffer,
    first.byteOffset,
    last.byteOffset + last.length - first.byteOffset,
  );
}

function rethrowForClient(error: unknown): never {
  if (error instanceof FileError) throw shareError('KAFKA_STORAGE_ERROR');
  if (error instanceof CorruptRecordError) throw shareError('CORRUPT_MESSAGE');
  throw error;
}
