import { errorCodeOf } from '../../protocol/error-codes.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import type { TransactionState } from '../../protocol/schemas/65-describe-transactions.ts';
import type {
  ListTransactionsRequest,
  listTransactionsResponse,
} from '../../protocol/schemas/66-list-transactions.ts';
import { transactionStates } from './transaction.ts';
import type { TransactionRuntime } from './transaction-coordinator-type.ts';
import { byTopic } from './transaction-record.ts';

type Description = Partial<TransactionState> & { readonly transactionalId: string };

/** DescribeTransactions and ListTransactions (KIP-664). */
export class TransactionQueries {
  readonly #runtime: TransactionRuntime;

  constructor(runtime: TransactionRuntime) {
    this.#runtime = runtime;
  }

  describe(transactionalId: string): Description {
    const failed = (errorCode: number) => ({ transactionalId, errorCode });
    if (transactionalId === '') return failed(errorCodeOf('INVALID_REQUEST'));
    const shard = this.#runtime.shardFor(transactionalId);
    if (shard.kind === 'refusal') return failed(errorCodeOf(shard.errorCode));
    const found = shard.get(transactionalId);
    if (found === undefined) return failed(errorCodeOf('TRANSACTIONAL_ID_NOT_FOUND'));
    return {
      errorCode: 0,
      transactionalId,
      transactionState: found.state,
      transactionTimeoutMs: found.timeoutMs,
      transactionStartTimeMs: found.startedAtMs,
      producerId: found.producerId,
      producerEpoch: found.producerEpoch,
      topics: byTopic(found.partitions.values()).map(({ topic, partitionIds }) => ({
        topic,
        partitions: partitionIds,
      })),
    };
  }

  /** ListTransactions. Empty filters match everything. `durationFilter` is in milliseconds; -1 matches everything. */
  list({
    stateFilters,
    producerIdFilters,
    durationFilter,
  }: ListTransactionsRequest): MessageInput<typeof listTransactionsResponse> {
    if (this.#runtime.isLoading) return { errorCode: errorCodeOf('COORDINATOR_LOAD_IN_PROGRESS') };
    const known: ReadonlySet<string> = new Set(transactionStates);
    const nowMs = this.#runtime.ports.clock.nowMs();
    const found = [...this.#runtime.activeShards()]
      .flatMap(([, shard]) => [...shard.transactions])
      .filter(
        ({ state, producerId, startedAtMs }) =>
          (stateFilters.length === 0 || stateFilters.includes(state)) &&
          (producerIdFilters.length === 0 || producerIdFilters.includes(producerId)) &&
          (durationFilter < 0 || durationFilter < nowMs - startedAtMs),
      );
    return {
      errorCode: 0,
      unknownStateFilters: stateFilters.filter((state) => !known.has(state)),
      transactionStates: found.map(({ transactionalId, producerId, state }) => ({
        transactionalId,
        producerId,
        transactionState: state,
      })),
    };
  }
}
