import { type ErrorCode, errorNameOf } from '../../protocol/error-codes.ts';
import type { AppendError } from '../../storage/log/append-validation.ts';
import type { LogAppendInfo } from '../../storage/log/partition-log-types.ts';

/** Totals since the broker's start, for one topic or for all (Kafka's `BrokerTopicMetrics`). */
export class TopicTotals {
  messagesIn = 0;
  bytesIn = 0;
  bytesOut = 0;
  bytesRejected = 0;
  /** Appends to partitions, by producers and by coordinators. */
  totalProduceRequests = 0;
  failedProduceRequests = 0;
  /** Partitions that fetches have read. */
  totalFetchRequests = 0;
  failedFetchRequests = 0;
}

/** Kafka does not count these errors as failed requests, because they are part of normal operation. */
const expectedFetchErrors: ReadonlySet<ErrorCode> = new Set([
  'NONE',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_LEADER_EPOCH',
  'FENCED_LEADER_EPOCH',
  'KAFKA_STORAGE_ERROR',
  'INCONSISTENT_TOPIC_ID',
  'OFFSET_OUT_OF_RANGE',
]);
const expectedAppendErrors: ReadonlySet<ErrorCode> = new Set([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'NOT_LEADER_OR_FOLLOWER',
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'CORRUPT_MESSAGE',
  'KAFKA_STORAGE_ERROR',
]);

/** Counts what clients write to and read from this broker's partitions. */
export class TopicMetrics {
  readonly all = new TopicTotals();
  readonly byTopic = new Map<string, TopicTotals>();
  /** Copied from leaders by this broker's followers. */
  replicationBytesIn = 0;
  /** Sent to followers on other brokers. */
  replicationBytesOut = 0;

  countAppend(topic: string, sizeBytes: number, result: LogAppendInfo | AppendError): void {
    addAppend(this.all, sizeBytes, result);
    addAppend(this.#of(topic), sizeBytes, result);
  }

  /** Counts the part of a fetch response that is about one partition. */
  countFetch(
    topic: string,
    { errorCode, records }: { readonly errorCode: number; readonly records: Uint8Array },
    isFollower: boolean,
  ): void {
    const own = this.#of(topic);
    const sizeBytes = records.byteLength;
    const failed = Number(errorCode !== 0 && !expectedFetchErrors.has(errorNameOf(errorCode)));
    for (const totals of [this.all, own]) {
      totals.totalFetchRequests += 1;
      totals.failedFetchRequests += failed;
    }
    if (isFollower) {
      this.replicationBytesOut += sizeBytes;
      return;
    }
    this.all.bytesOut += sizeBytes;
    own.bytesOut += sizeBytes;
  }

  /** Called when the topic is deleted. The totals over all topics keep its part. */
  forget(topic: string): void {
    this.byTopic.delete(topic);
  }

  #of(topic: string): TopicTotals {
    const known = this.byTopic.get(topic);
    if (known !== undefined) return known;
    const totals = new TopicTotals();
    this.byTopic.set(topic, totals);
    return totals;
  }
}

function addAppend(
  totals: TopicTotals,
  sizeBytes: number,
  result: LogAppendInfo | AppendError,
): void {
  totals.totalProduceRequests += 1;
  if (result.kind === 'appended') {
    totals.messagesIn += result.recordCount;
    totals.bytesIn += sizeBytes;
    return;
  }
  if (result.errorCode === 'MESSAGE_TOO_LARGE') totals.bytesRejected += sizeBytes;
  if (!expectedAppendErrors.has(result.errorCode)) totals.failedProduceRequests += 1;
}
