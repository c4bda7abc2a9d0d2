import type { CompressionCodecs } from '../../protocol/records/compression.ts';
import { emptyBatchOf, RecordBatch } from '../../protocol/records/record-batch.ts';
import { RecordBatchBuilder } from '../../protocol/records/record-batch-builder.ts';
import type { DecodedRecord } from '../../protocol/records/record-iterator.ts';
import type { ProducerState } from '../producers/producer-state.ts';
import type { CompactionRules } from './compaction-rules.ts';
import type { OffsetMap } from './offset-map.ts';
import type { TransactionTracker } from './transaction-tracker.ts';

export interface BatchFilterOptions {
  readonly offsets: OffsetMap;
  readonly transactions: TransactionTracker;
  readonly producers: ProducerState;
  readonly codecs: CompressionCodecs;
  readonly nowMs: number;
  readonly rules: CompactionRules;
  /** `delete.retention.ms` */
  readonly deleteRetentionMs: number;
}

/** Decides which records of a batch compaction keeps (Kafka's `Cleaner.cleanInto` and `MemoryRecords.filterTo`). */
export class BatchFilter {
  readonly #options: BatchFilterOptions;

  constructor(options: BatchFilterOptions) {
    this.#options = options;
  }

  /** Returns the unchanged batch, a smaller one with the same offsets, or undefined if nothing of it is kept. */
  apply(batch: RecordBatch): Uint8Array | undefined {
    const records = batch.isControl ? this.#markerLeft(batch) : this.#recordsLeft(batch);
    if (records.kept.length === 0) {
      // Keep the last batch of an active producer, because it has the last sequence number.
      return this.#isLastOfProducer(batch) ? emptyBatchOf(batch) : undefined;
    }
    const needsHorizon = records.mayExpire && batch.deleteHorizonMs === undefined;
    if (!needsHorizon && records.kept.length === batch.recordCount) return batch.bytes;
    const { nowMs, deleteRetentionMs, rules } = this.#options;
    const deleteHorizonMs = needsHorizon
      ? rules.deleteHorizonMs(nowMs, deleteRetentionMs)
      : batch.deleteHorizonMs;
    return this.#rebuilt(batch, records.kept, deleteHorizonMs);
  }

  #markerLeft(batch: RecordBatch): LeftRecords {
    const mayExpire = this.#options.transactions.isMarkerOfEmptyTransaction(batch);
    const isExpired = mayExpire && this.#isPast(batch.deleteHorizonMs);
    return { kept: isExpired ? [] : [...batch.records()], mayExpire };
  }

  #recordsLeft(batch: RecordBatch): LeftRecords {
    if (this.#options.transactions.isAborted(batch)) return { kept: [], mayExpire: false };
    const areTombstonesDue = this.#isPast(batch.deleteHorizonMs);
    const kept: DecodedRecord[] = [];
    let mayExpire = false;
    for (const record of batch.records(this.#options.codecs)) {
      if (!this.#isNewest(record)) continue;
      const isInRange = record.offset <= this.#options.offsets.latestOffset;
      if (record.value === null && areTombstonesDue && isInRange) continue;
      if (record.value === null) mayExpire = true;
      kept.push(record);
    }
    return { kept, mayExpire };
  }

  #isNewest({ key, offset }: DecodedRecord): boolean {
    const { offsets, rules } = this.#options;
    if (offsets.latestOffset < offset) return true;
    return key !== null && rules.keeps(offset, offsets.get(key));
  }

  #isPast(horizonMs: number | undefined): boolean {
    return horizonMs !== undefined && horizonMs <= this.#options.nowMs;
  }

  #isLastOfProducer(batch: RecordBatch): boolean {
    if (!batch.hasProducerId) return false;
    const entry = this.#options.producers.entryOf(batch.producerId);
    const last = entry?.batches.at(-1);
    if (last !== undefined) return last.lastOffset === batch.lastOffset;
    return batch.isControl && entry?.producerEpoch === batch.producerEpoch;
  }

  #rebuilt(
    batch: RecordBatch,
    records: readonly DecodedRecord[],
    deleteHorizonMs: number | undefined,
  ): Uint8Array {
    const builder = new RecordBatchBuilder({
      compression: batch.compressionType,
      codecs: this.#options.codecs,
      sizeLimitBytes: Number.MAX_SAFE_INTEGER,
      buffer: new Uint8Array(batch.sizeBytes),
      baseOffset: batch.baseOffset,
      partitionLeaderEpoch: batch.partitionLeaderEpoch,
      isControl: batch.isControl,
      deleteHorizonMs,
    });
    builder.setProducerState(batch);
    for (const { offset, timestamp, key, value, headers } of records) {
      builder.skipTo(offset);
      builder.append(timestamp, key, value, headers);
    }
    builder.skipTo(batch.nextOffset);
    const bytes = builder.close();
    const isLogAppendTime = batch.timestampType === 'LogAppendTime';
    if (isLogAppendTime) new RecordBatch(bytes).setLogAppendTime(batch.maxTimestamp);
    return bytes;
  }
}

interface LeftRecords {
  readonly kept: readonly DecodedRecord[];
  /**
   * Whether some records are removed after `delete.retention.ms`: tombstones, and markers of transactions without
   * records.
   */
  readonly mayExpire: boolean;
}
