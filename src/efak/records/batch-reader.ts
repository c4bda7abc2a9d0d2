import { type Admin, specialTimestamps } from '../../kafka/client/admin/admin.ts';
import { throwIfError } from '../../kafka/client/admin/response-errors.ts';
import { fetchCall } from '../../kafka/client/connection/api-calls.ts';
import { BrokerError } from '../../kafka/client/connection/client-errors.ts';
import type { TopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import { batchesOf, type RecordBatch } from '../../kafka/protocol/records/record-batch.ts';
import { AbortedBatches } from './aborted-batches.ts';

export interface ReadBatch {
  readonly batch: RecordBatch;
  /** `undecided`: it follows the start of an open transaction. */
  readonly transaction: 'aborted' | 'undecided' | undefined;
}

interface Fetched {
  /** Without transaction markers. */
  readonly batches: readonly ReadBatch[];
  readonly next: number;
}

const fetchBytesMin = 16_384;
const fetchBytesMax = 1_048_576;

/**
 * Reads the batches of one partition from its leader, without a consumer group. Unlike a consumer, it
 * decodes no records, and it returns aborted batches with a mark. Rejects with a ClientError.
 */
export class BatchReader {
  readonly #admin: Admin;
  readonly #place: TopicPartition;
  readonly #stableEnd: number;
  /** A guess at first. It keeps a fetch from reading far beyond the wanted offsets. */
  #bytesPerOffset = 1_024;

  constructor(admin: Admin, place: TopicPartition, stableEnd: number) {
    this.#admin = admin;
    this.#place = place;
    this.#stableEnd = stableEnd;
  }

  /** Yields fetch by fetch, from offset `first` until before `end`. The outer batches may reach beyond. */
  async *read(first: number, end: number): AsyncGenerator<Fetched, void> {
    let coming = first < end ? this.#fetch(first, end) : undefined;
    while (coming !== undefined) {
      const fetched = await coming;
      // The broker works on the next fetch while the caller works on this one.
      coming = fetched.next < end ? this.#fetch(fetched.next, end) : undefined;
      coming?.catch(() => undefined);
      yield fetched;
    }
  }

  async #fetch(offset: number, end: number): Promise<Fetched> {
    const { metadata } = this.#admin.client;
    metadata.want([this.#place.topic]);
    try {
      return await this.#admin.retry('fetch', () =>
        this.#fetchFromLeader(offset, end).catch((error: unknown) => {
          metadata.refreshSoon();
          throw error;
        }),
      );
    } catch (error) {
      if (!(error instanceof BrokerError && error.code === 'OFFSET_OUT_OF_RANGE')) throw error;
      // Retention has deleted these records meanwhile, or the log has become shorter.
      const [start] = await this.#admin.listOffsets([
        { ...this.#place, timestamp: specialTimestamps.earliest },
      ]);
      return {
        batches: [],
        next: start !== undefined && offset < start.offset ? start.offset : end,
      };
    }
  }

  async #fetchFromLeader(offset: number, end: number): Promise<Fetched> {
    const { client } = this.#admin;
    const { topic, partition } = this.#place;
    const leader = client.metadata.leaderOf(topic, partition);
    if (leader === undefined) throw new BrokerError('LEADER_NOT_AVAILABLE');
    const isStable = offset < this.#stableEnd;
    const needed = Math.ceil((end - offset) * this.#bytesPerOffset) + fetchBytesMin;
    const maxBytes = Math.min(fetchBytesMax, needed);
    const response = await client.sendTo(leader, fetchCall, {
      ...{ maxWaitMs: 0, minBytes: 0, maxBytes, isolationLevel: Number(isStable) },
      topics: [
        { topic, partitions: [{ partition, fetchOffset: offset, partitionMaxBytes: maxBytes }] },
      ],
    });
    throwIfError(response.errorCode);
    const data = response.responses[0]?.partitions[0];
    // A broker that enforces a quota responds without partitions.
    if (data === undefined) throw new BrokerError('REQUEST_TIMED_OUT');
    throwIfError(data.errorCode);
    const all = [...batchesOf(data.records ?? new Uint8Array())];
    const next = all.at(-1)?.nextOffset;
    if (next === undefined) return this.#afterNothing(offset, end, data.highWatermark);
    this.#bytesPerOffset = (data.records?.length ?? 0) / (next - (all[0]?.baseOffset ?? 0));
    const aborted = new AbortedBatches(data.abortedTransactions);
    const batches: ReadBatch[] = [];
    for (const batch of all) {
      const mark = aborted.has(batch) ? 'aborted' : undefined;
      if (batch.isControl || end <= batch.baseOffset) continue;
      batches.push({ batch, transaction: isStable ? mark : 'undecided' });
    }
    return { batches, next };
  }

  /** A new leader may not know the high watermark yet. Otherwise compaction has removed the rest. */
  #afterNothing(offset: number, end: number, highWatermark: number): Fetched {
    if (highWatermark <= offset) throw new BrokerError('OFFSET_NOT_AVAILABLE');
    return { batches: [], next: offset < this.#stableEnd ? Math.min(end, this.#stableEnd) : end };
  }
}
