import type { Admin } from '../../kafka/client/admin/admin.ts';
import { codecsOf } from '../../kafka/client/connection/client-ports.ts';
import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import { BatchReader, type ReadBatch } from './batch-reader.ts';
import type { Message, MessageQuery } from './message.ts';
import type { RecordDecoder } from './record-decoder.ts';
import type { RecordFilter } from './record-filter.ts';
import type { Span } from './record-scan.ts';
import { showBytes } from './shown-bytes.ts';

/** What the searches of all partitions share. */
export interface SearchTools {
  readonly admin: Admin;
  readonly query: MessageQuery;
  readonly decoder: RecordDecoder;
  readonly filter: RecordFilter;
  /** True once the request's time is used up. */
  isLate(): boolean;
}

export interface PartitionTask extends Span {
  readonly stableEnd: number;
  /** About how many records to read. */
  readonly share: number;
}

export interface PartitionFinds {
  /** In the order of reading. One more than the limit, if there are more: the next page starts there. */
  readonly messages: readonly Message[];
  readonly scanned: number;
  readonly matched: number;
  /** The offsets that were not read. May be empty. */
  readonly rest: Span;
}

interface Window {
  /** Oldest first. */
  messages: Message[];
  scanned: number;
  matched: number;
  /** The first offset that was not read. */
  next: number;
}

const firstSearchWindow = 2_000;
const windowGrowth = 8;

/** Finds the first matches in one partition, from its newest or its oldest record. Rejects with a ClientError. */
export class PartitionSearch {
  readonly #tools: SearchTools;
  readonly #task: PartitionTask;
  readonly #reader: BatchReader;

  constructor(tools: SearchTools, task: PartitionTask) {
    this.#tools = tools;
    this.#task = task;
    const place = { topic: tools.query.topic, partition: task.partition };
    this.#reader = new BatchReader(tools.admin, place, task.stableEnd);
  }

  run(): Promise<PartitionFinds> {
    return this.#tools.query.from === 'latest' ? this.#newest() : this.#oldest();
  }

  async #oldest(): Promise<PartitionFinds> {
    const { partition, first, end, share } = this.#task;
    const { limit } = this.#tools.query;
    const isEnough = ({ scanned, matched }: Window) => limit <= matched || share <= scanned;
    const { next, ...found } = await this.#read(first, end, isEnough);
    return { ...found, rest: { partition, first: next, end } };
  }

  /**
   * Reads backwards in growing windows. The last `limit` offsets are not enough, because compaction and
   * transactions leave gaps.
   */
  async #newest(): Promise<PartitionFinds> {
    const { partition, first, share } = this.#task;
    const { limit, search } = this.#tools.query;
    const found = { messages: [] as Message[], scanned: 0, matched: 0 };
    let { end } = this.#task;
    let length = search === '' ? limit : Math.min(share, firstSearchWindow);
    while (first < end && found.matched < limit && found.scanned < share) {
      const start = Math.max(first, end - length);
      const window = await this.#read(start, end, () => false);
      // The newest part of the window is missing, so its matches would be out of order.
      if (window.next < end) break;
      found.messages = [...found.messages, ...window.messages.reverse()].slice(0, limit + 1);
      found.scanned += window.scanned;
      found.matched += window.matched;
      end = start;
      // The next window has as many records as may still be read, if it is as dense as this one.
      length = Math.ceil(length * Math.min(windowGrowth, (share - found.scanned) / window.scanned));
    }
    return { ...found, rest: { partition, first, end } };
  }

  async #read(first: number, end: number, isEnough: (window: Window) => boolean): Promise<Window> {
    const window: Window = { messages: [], scanned: 0, matched: 0, next: first };
    if (this.#tools.isLate()) return window;
    for await (const { batches, next } of this.#reader.read(first, end)) {
      for (const each of batches) {
        const { batch } = each;
        const isInside = window.next <= batch.baseOffset && batch.nextOffset <= end;
        if (isInside && !this.#tools.filter.mayMatch(batch)) window.scanned += batch.recordCount;
        else await this.#search(each, end, window);
        window.next = Math.min(end, batch.nextOffset);
        if (isEnough(window)) return window;
      }
      window.next = Math.min(end, next);
      if (this.#tools.isLate()) break;
    }
    return window;
  }

  async #search(read: ReadBatch, end: number, window: Window): Promise<void> {
    const { admin, decoder, filter, query } = this.#tools;
    read.batch.verifyCrc();
    const records = [...read.batch.records(codecsOf(admin.client.ports))].filter(
      ({ offset }) => window.next <= offset && offset < end,
    );
    window.scanned += records.length;
    if (query.hidesAborted && read.transaction === 'aborted') return;
    await decoder.prepare(records);
    const matches = records.filter((record) => filter.matches(record));
    window.matched += matches.length;
    const kept = <T>(all: readonly T[]) =>
      query.from === 'latest' ? all.slice(-query.limit - 1) : all.slice(0, query.limit + 1);
    window.messages = kept([
      ...window.messages,
      ...kept(matches).map((record) => this.#toMessage(record, read)),
    ]);
  }

  #toMessage(record: DecodedRecord, { batch, transaction }: ReadBatch): Message {
    const { decoder, query } = this.#tools;
    return {
      topic: query.topic,
      partition: this.#task.partition,
      offset: record.offset,
      timestamp: record.timestamp,
      key: decoder.show(record, 'key'),
      value: decoder.show(record, 'value'),
      headers: record.headers.map(({ key, value }) => [key, value && showBytes(value, 'auto')]),
      ...(transaction && { transaction }),
      ...(batch.isTransactional && { producerId: batch.producerId }),
    };
  }
}
