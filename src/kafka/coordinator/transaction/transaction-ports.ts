import type { Disposable } from '../../../base/disposable.ts';
import type { ErrorCode } from '../../protocol/error-codes.ts';
import type { TopicPartition } from './transaction.ts';

/**
 * The transaction coordinator's settings, with Kafka's names in camelCase, and the services that the broker provides.
 */
export interface TransactionConfig {
  readonly transactionMaxTimeoutMs: number;
  readonly transactionalIdExpirationMs: number;
  /** `transaction.abort.timed.out.transaction.cleanup.interval.ms` */
  readonly abortTimedOutIntervalMs: number;
  /** `transaction.remove.expired.transaction.cleanup.interval.ms` */
  readonly removeExpiredIntervalMs: number;
  readonly markers: TransactionMarkerWriter;
  /** Whether the epochs are equal, so that the producer is not fenced. The simulator replaces this rule on purpose. */
  readonly isCurrentProducer: (knownEpoch: number, producerEpoch: number) => boolean;
  readonly producerIds: ProducerIdSource;
}

/** The COMMIT or ABORT marker that is written to each partition of a transaction. */
export interface TransactionMarker {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly isCommit: boolean;
  /** The leader epoch of the coordinator's partition. Logs refuse markers with an older epoch. */
  readonly coordinatorEpoch: number;
  readonly partitions: readonly TopicPartition[];
}

/** Port: sends markers to the leaders of partitions. */
export interface TransactionMarkerWriter extends Disposable {
  /**
   * Writes a marker to all its partitions and retries failures. Resolves with true when every partition that still
   * exists has the marker. Resolves with false if `signal` aborts or a newer coordinator or producer has fenced this
   * one.
   */
  write(marker: TransactionMarker, signal: AbortSignal): Promise<boolean>;
}

/** Port: returns producer ids that are unique in the cluster. */
export interface ProducerIdSource {
  next(): Promise<number | ErrorCode>;
}
