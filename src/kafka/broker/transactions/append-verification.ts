import type { TopicPartition } from '../../coordinator/transaction/transaction.ts';
import type { TransactionProducer } from '../../coordinator/transaction/transaction-coordinator.ts';
import type { ErrorCode } from '../../protocol/error-codes.ts';
import type {
  VerificationGuard,
  VerifiedBatch,
} from '../../storage/producers/transaction-verifications.ts';
import type { Partition } from '../replication/partition.ts';
import type { TransactionVerifier } from './transaction-verifier.ts';

/** A transactional batch and the partition that it is going to be appended to. */
export interface AppendCandidate {
  readonly partition: Partition;
  readonly batch: VerifiedBatch;
}

/** What the transaction coordinator said about one partition. Only with NONE may the batch be appended. */
export interface VerifiedAppend {
  readonly guard: VerificationGuard;
  readonly errorCode: ErrorCode;
}

/** Partitions that are missing need no verification: their logs have records of the transaction already. */
export type VerifiedAppends = ReadonlyMap<Partition, VerifiedAppend>;

const nothing: VerifiedAppends = new Map();

/**
 * Asks the coordinator about the partitions that get the first batch of a transaction (KIP-890). `isAbortableKnown`
 * says whether the client knows TRANSACTION_ABORTABLE. Others get INVALID_TXN_STATE.
 */
export function verifyAppends(
  verifier: TransactionVerifier,
  transactionalId: string,
  candidates: readonly AppendCandidate[],
  isAbortableKnown: boolean,
): VerifiedAppends | Promise<VerifiedAppends> {
  const guards = new Map<Partition, VerificationGuard>();
  for (const { partition, batch } of candidates) {
    const guard = partition.log.beginVerification(batch);
    if (guard !== undefined) guards.set(partition, guard);
  }
  const [first] = candidates;
  if (first === undefined || guards.size === 0) return nothing;
  const { producerId, producerEpoch } = first.batch;
  const producer: TransactionProducer = { transactionalId, producerId, producerEpoch };
  const verified = (answer: (partition: TopicPartition) => ErrorCode) => {
    const appends = new Map<Partition, VerifiedAppend>();
    for (const [partition, guard] of guards) {
      const errorCode = answer(nameOf(partition));
      const isHidden = errorCode === 'TRANSACTION_ABORTABLE' && !isAbortableKnown;
      appends.set(partition, { guard, errorCode: isHidden ? 'INVALID_TXN_STATE' : errorCode });
    }
    return appends;
  };
  const answer = verifier.verify(producer, [...guards.keys()].map(nameOf));
  return answer instanceof Promise ? answer.then(verified) : verified(answer);
}

function nameOf({ topic, partitionIndex }: Partition): TopicPartition {
  return { topic, partition: partitionIndex };
}
