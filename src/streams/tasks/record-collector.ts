import type { Headers } from '../records/headers.ts';

/** A record to write to a topic. */
export interface OutputRecord {
  readonly topic: string;
  /** Undefined: `choosePartition` or the key's hash decides. */
  readonly partition?: number | undefined;
  /** Gets the topic's number of partitions. Returns null to use the key's hash. */
  readonly choosePartition?: ((partitionCount: number) => number | null) | undefined;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** Null: the time of writing. */
  readonly timestamp: number | null;
  readonly headers: Headers;
}

/** Receives the output of tasks and passes it to Kafka or to a test (Java's RecordCollector). */
export interface RecordCollector {
  /** The caller may reuse the arrays of key and value afterwards. */
  send(record: OutputRecord): void;
}
