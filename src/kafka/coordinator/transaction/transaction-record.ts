import { decodeMessage, encodeMessage } from '../../protocol/codec.ts';
import { DecodeError } from '../../protocol/errors.ts';
import {
  transactionLogKey,
  transactionLogValue,
} from '../../protocol/schemas/records/transaction-log.ts';
import type { StoredRecord } from '../runtime/coordinator-log.ts';
import {
  partitionKey,
  type TopicPartition,
  type Transaction,
  type TransactionState,
  transactionStates,
} from './transaction.ts';

/** A record of `__transaction_state`. If `transaction` is null, it removes the transactional id. */
export interface TransactionRecord {
  readonly transactionalId: string;
  readonly transaction: Transaction | null;
}

// Kafka 3.8 writes version 0. Version 1 is only used from transaction.version 1 on.
const version = 0;

export function encodeTransactionRecord({
  transactionalId,
  transaction,
}: TransactionRecord): StoredRecord {
  const key = withVersion(encodeMessage(transactionLogKey, version, { transactionalId }));
  if (transaction === null) return { key, value: null };
  const { state } = transaction;
  const value = encodeMessage(transactionLogValue, version, {
    producerId: transaction.producerId,
    producerEpoch: transaction.producerEpoch,
    transactionTimeoutMs: transaction.timeoutMs,
    transactionStatus: transactionStates.indexOf(state),
    transactionPartitions: state === 'Empty' ? null : byTopic(transaction.partitions.values()),
    transactionLastUpdateTimestampMs: transaction.updatedAtMs,
    // As in Kafka, only the memory keeps the last start time after InitProducerId.
    transactionStartTimestampMs: transaction.state === 'Empty' ? -1 : transaction.startedAtMs,
  });
  return { key, value: withVersion(value) };
}

/** Returns undefined for keys of an unknown version. Throws DecodeError. */
export function decodeTransactionRecord({
  key,
  value,
}: StoredRecord): TransactionRecord | undefined {
  if (versionOf(key) !== version) return undefined;
  const { transactionalId } = decodeMessage(transactionLogKey, version, key.subarray(2));
  if (value === null) return { transactionalId, transaction: null };
  const decoded = decodeMessage(transactionLogValue, versionOf(value), value.subarray(2));
  const partitions = new Map<string, TopicPartition>();
  for (const { topic, partitionIds } of decoded.transactionPartitions ?? []) {
    for (const partition of partitionIds) {
      partitions.set(partitionKey({ topic, partition }), { topic, partition });
    }
  }
  const transaction: Transaction = {
    transactionalId,
    producerId: decoded.producerId,
    producerEpoch: decoded.producerEpoch,
    lastProducerId: -1,
    lastProducerEpoch: -1,
    timeoutMs: decoded.transactionTimeoutMs,
    state: stateOf(decoded.transactionStatus),
    partitions,
    startedAtMs: decoded.transactionStartTimestampMs,
    updatedAtMs: decoded.transactionLastUpdateTimestampMs,
  };
  return { transactionalId, transaction };
}

export function byTopic(
  partitions: Iterable<TopicPartition>,
): { topic: string; partitionIds: number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of partitions) {
    const partitionIds = topics.get(topic) ?? [];
    partitionIds.push(partition);
    topics.set(topic, partitionIds);
  }
  return [...topics].map(([topic, partitionIds]) => ({ topic, partitionIds }));
}

function stateOf(status: number): TransactionState {
  const state = transactionStates[status];
  if (state !== undefined) return state;
  throw new DecodeError(`unknown transaction status ${status}`, { start: 0, end: 0 });
}

function withVersion(message: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(2 + message.length);
  bytes[1] = version;
  bytes.set(message, 2);
  return bytes;
}

function versionOf(bytes: Uint8Array): number {
  const [high, low] = bytes;
  if (high === undefined || low === undefined) {
    throw new DecodeError('a version needs 2 bytes', { start: 0, end: bytes.length });
  }
  return (high << 8) | low;
}
