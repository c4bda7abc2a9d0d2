import type { Clock } from '../../../base/clock.ts';
import type { GroupCoordinator } from '../../coordinator/group/group-coordinator.ts';
import type { TopicPartition } from '../../coordinator/transaction/transaction.ts';
import type { TransactionMarker } from '../../coordinator/transaction/transaction-ports.ts';
import type { ErrorCode } from '../../protocol/error-codes.ts';
import { endTransactionBatch } from '../../protocol/records/control-records.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import { untilReplicated } from '../replication/replicated.ts';

export interface MarkerAppenderPorts {
  readonly clock: Clock;
  readonly replicas: ReplicaManager;
  readonly groups: GroupCoordinator;
  /** `request.timeout.ms` */
  readonly timeoutMs: number;
}

/** A transaction marker without its partitions. */
export type TransactionEnd = Omit<TransactionMarker, 'partitions'>;

/** Writes transaction markers to partitions that this broker leads. */
export class MarkerAppender {
  readonly #ports: MarkerAppenderPorts;

  constructor(ports: MarkerAppenderPorts) {
    this.#ports = ports;
  }

  /** Appends a marker. Resolves with NONE when all in-sync replicas have it, or with an error. */
  async append(end: TransactionEnd, { topic, partition }: TopicPartition): Promise<ErrorCode> {
    const { replicas, groups, clock, timeoutMs } = this.#ports;
    const led = replicas.leader(topic, partition);
    if (led.kind === 'refusal') return led.errorCode;
    const { producerId, isCommit, coordinatorEpoch } = end;
    // Kafka cannot build a marker without a producer. Any other negative epoch is older than all.
    if (producerId < 0 || end.producerEpoch === -1) return 'UNKNOWN_SERVER_ERROR';
    if (end.producerEpoch < 0) return 'INVALID_PRODUCER_EPOCH';
    const place = { baseOffset: 0, partitionLeaderEpoch: -1, timestamp: clock.nowMs() };
    const type = isCommit ? 'COMMIT' : 'ABORT';
    const bytes = endTransactionBatch(place, { type, coordinatorEpoch }, end);
    const result = replicas.append(led, bytes, { acks: -1, origin: 'coordinator' });
    if (result.kind === 'error') return result.errorCode;
    const { timeouts } = replicas;
    const errorCode = await untilReplicated(led, result.lastOffset + 1, { timeouts, timeoutMs });
    if (errorCode !== 'NONE' || topic !== groups.topic) return errorCode;
    // Apply the offsets of the transaction to their groups, or drop them.
    groups.endTransaction(partition, { producerId, isCommit });
    return 'NONE';
  }
}
