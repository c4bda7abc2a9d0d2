import { StreamsException } from '../records/exceptions.ts';
import { Headers } from '../records/headers.ts';
import type { Deserializer } from '../records/serde.ts';
import type { ConsumerRecord, TimestampExtractor } from '../topology/processor.ts';
import type { UnreadableRecord } from './exception-handlers.ts';
import type { NodeContext } from './node-context.ts';
import type { TaskContext } from './task-context.ts';

/** A record as the consumer returns it. */
export interface RawRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: Iterable<{ readonly key: string; readonly value: Uint8Array | null }>;
}

/** The source node of a partition's records, with its deserializers. */
export interface SourceEntry {
  readonly name: string;
  readonly context: NodeContext;
  readonly keyDeserializer: Deserializer<unknown>;
  readonly valueDeserializer: Deserializer<unknown>;
  readonly extractTimestamp: TimestampExtractor;
}

const noHeaders = new Headers();

/** A partition's records that wait for their task. Only the first one is deserialized. */
export class SourceQueue {
  readonly topic: string;
  readonly partition: number;
  readonly source: SourceEntry;
  /** The offset after the last record that was taken or skipped. */
  nextOffset: number | undefined;
  /** The highest timestamp that was processed. -1 before the first record. */
  partitionTimeMs = -1;
  readonly #task: TaskContext;
  #waiting: RawRecord[] = [];
  #at = 0;
  #head: ConsumerRecord | undefined;

  constructor(
    place: { readonly topic: string; readonly partition: number },
    source: SourceEntry,
    task: TaskContext,
  ) {
    this.topic = place.topic;
    this.partition = place.partition;
    this.source = source;
    this.#task = task;
  }

  get size(): number {
    return this.#waiting.length - this.#at + (this.#head === undefined ? 0 : 1);
  }

  add(records: readonly RawRecord[]): void {
    this.#waiting = this.#at === 0 ? this.#waiting : this.#waiting.slice(this.#at);
    this.#at = 0;
    for (const record of records) this.#waiting.push(record);
  }

  /** Returns the first valid record. Throws StreamsException if the serde cannot read it. */
  peek(): ConsumerRecord | undefined {
    while (this.#head === undefined) {
      const raw = this.#waiting[this.#at];
      if (raw === undefined) return undefined;
      this.#at += 1;
      this.#head = this.#read(raw);
      if (this.#head === undefined) this.nextOffset = raw.offset + 1;
    }
    return this.#head;
  }

  take(): void {
    const head = this.#head;
    if (head === undefined) return;
    this.#head = undefined;
    this.nextOffset = head.offset + 1;
    this.partitionTimeMs = Math.max(this.partitionTimeMs, head.timestamp);
  }

  /** Returns undefined for a record that is skipped: it is unreadable, or its timestamp is negative. */
  #read(raw: RawRecord): ConsumerRecord | undefined {
    const { topic, partition, source } = this;
    const { offset, timestamp } = raw;
    const headers = isEmpty(raw.headers) ? noHeaders : new Headers(raw.headers);
    let part = 'key';
    let key: unknown;
    let value: unknown;
    try {
      key = source.keyDeserializer.deserialize(topic, raw.key, headers);
      part = 'value';
      value = source.valueDeserializer.deserialize(topic, raw.value, headers);
    } catch (error) {
      this.#onUnreadable({ ...raw, topic, partition, headers }, part, error);
      return undefined;
    }
    const record = { topic, partition, offset, timestamp, headers, key, value };
    const extracted = source.extractTimestamp(record, this.partitionTimeMs);
    if (0 <= extracted)
      return extracted === timestamp ? record : { ...record, timestamp: extracted };
    this.#task.skip(source.name, `negative extracted timestamp ${extracted}`);
    return undefined;
  }

  /** Throws StreamsException unless the application's handler wants to continue. */
  #onUnreadable(record: UnreadableRecord, part: string, error: unknown): void {
    const { environment, id } = this.#task;
    const context = { taskId: () => id, logger: environment.logger };
    const handler = environment.settings.deserializationHandler;
    if (handler.handle(context, record, error) === 'FAIL') throw unreadable(record, part, error);
    this.#task.skippedRecords += 1;
  }
}

function isEmpty(headers: Iterable<unknown>): boolean {
  return Array.isArray(headers) && headers.length === 0;
}

function unreadable(record: UnreadableRecord, part: string, error: unknown): StreamsException {
  const { topic, partition, offset } = record;
  const reason = error instanceof Error ? error.message : String(error);
  return new StreamsException(
    `Cannot read the ${part} of a record (topic ${topic}, partition ${partition}, offset ${offset}): ${reason}. Name serdes that fit the topic: Consumed.with(keySerde, valueSerde). To skip such records, set default.deserialization.exception.handler to LogAndContinueExceptionHandler.`,
    { cause: error },
  );
}
