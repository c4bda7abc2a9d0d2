import type { ErrorCode } from '../../protocol/error-codes.ts';
import { transactionStateTopic } from '../../protocol/internal-topics.ts';
import type { CoordinatorRuntime } from '../runtime/coordinator-runtime.ts';
import type { CoordinatorType } from '../runtime/coordinator-type.ts';
import type { TransactionConfig } from './transaction-ports.ts';
import {
  decodeTransactionRecord,
  encodeTransactionRecord,
  type TransactionRecord,
} from './transaction-record.ts';
import { TransactionShard } from './transaction-shard.ts';

export type TransactionRuntime = CoordinatorRuntime<
  TransactionShard,
  TransactionRecord,
  TransactionConfig
>;

export const transactionCoordinatorType: CoordinatorType<
  TransactionShard,
  TransactionRecord,
  TransactionConfig
> = {
  topic: transactionStateTopic,
  loadSource: 'kafka.coordinator.transaction.TransactionStateManager',
  source: 'kafka.coordinator.transaction.TransactionCoordinator',
  createShard: (context) => new TransactionShard(context),
  encode: encodeTransactionRecord,
  decode: decodeTransactionRecord,
  appendError,
  loadedMessage: ({ nodeId, partition, elapsedMs, recordCount }) =>
    `[Transaction State Manager ${nodeId}]: Finished loading ${recordCount} transaction metadata from __transaction_state-${partition} in ${elapsedMs} milliseconds, of which 0 milliseconds was spent in the scheduler.`,
};

/** Converts an append error to the error for the client, like Kafka's `appendTransactionToLog`. */
function appendError(errorCode: ErrorCode): ErrorCode {
  switch (errorCode) {
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'NOT_ENOUGH_REPLICAS':
    case 'REQUEST_TIMED_OUT':
      return 'COORDINATOR_NOT_AVAILABLE';
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
      // The record is committed. The in-sync replicas became too few only afterwards.
      return 'NONE';
    case 'NOT_LEADER_OR_FOLLOWER':
    case 'KAFKA_STORAGE_ERROR':
      return 'NOT_COORDINATOR';
    case 'MESSAGE_TOO_LARGE':
    case 'RECORD_LIST_TOO_LARGE':
      return 'UNKNOWN_SERVER_ERROR';
    default:
      return errorCode;
  }
}
