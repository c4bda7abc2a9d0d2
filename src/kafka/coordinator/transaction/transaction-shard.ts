import type { CoordinatorShard } from '../runtime/coordinator-type.ts';
import type { Decision } from '../runtime/decision.ts';
import type { ShardContext } from '../runtime/shard-context.ts';
import { noPartitions, type Transaction } from './transaction.ts';
import type { TransactionConfig } from './transaction-ports.ts';
import type { TransactionRecord } from './transaction-record.ts';

// A transaction also times out if it has not changed for its timeout on the monotonic clock. Kafka only compares its
// start time with the wall clock.

export type TransactionDecision = Decision<TransactionRecord>;
export type TransactionContext = ShardContext<TransactionRecord, TransactionConfig>;

/** The pause before a failed write of CompleteCommit or CompleteAbort is retried. */
const completionRetryMs = 500;

/** The transactional ids of one partition of `__transaction_state`. */
export class TransactionShard implements CoordinatorShard<TransactionRecord> {
  readonly kind = 'shard';
  readonly #context: TransactionContext;
  readonly #transactions = new Map<string, Transaction>();
  /** Transactional ids with a record that is not yet committed. */
  readonly #pending = new Set<string>();
  /** When this coordinator got each state, on the monotonic clock. */
  readonly #replayedAtMs = new WeakMap<Transaction, number>();
  readonly #disposal = new AbortController();

  constructor(context: TransactionContext) {
    this.#context = context;
  }

  get transactions(): Iterable<Transaction> {
    return this.#transactions.values();
  }

  get(transactionalId: string): Transaction | undefined {
    return this.#transactions.get(transactionalId);
  }

  /** Whether the last change of this transactional id still waits for the in-sync replicas. */
  isPending(transactionalId: string): boolean {
    return this.#pending.has(transactionalId);
  }

  replay({ transactionalId, transaction }: TransactionRecord): void {
    if (transaction === null) this.#transactions.delete(transactionalId);
    else {
      this.#transactions.set(transactionalId, transaction);
      this.#replayedAtMs.set(transaction, this.#context.clock.monotonicMs());
    }
  }

  /** Does nothing, because `__transaction_state` has no transactional records. */
  endTransaction(): void {}

  /** Writes the markers that an earlier coordinator may not have finished. */
  onLoaded(): void {
    for (const transaction of this.#transactions.values()) {
      if (isPrepared(transaction)) this.complete(transaction);
    }
  }

  dispose(): void {
    this.#disposal.abort();
  }

  /** Writes a new state. Other requests for this transactional id get CONCURRENT_TRANSACTIONS until it is committed. */
  write(decision: TransactionDecision, transaction: Transaction): void {
    const { transactionalId } = transaction;
    this.#pending.add(transactionalId);
    decision.write({ transactionalId, transaction });
    decision.onAppended(() => this.#pending.delete(transactionalId));
  }

  /** Removes transactional ids that were not used for `transactional.id.expiration.ms`. */
  expire(decision: TransactionDecision): void {
    const oldestMs = this.#context.clock.nowMs() - this.#context.config.transactionalIdExpirationMs;
    for (const transaction of this.#transactions.values()) {
      const { transactionalId, state, updatedAtMs } = transaction;
      const isAtRest = !isPrepared(transaction) && state !== 'Ongoing';
      if (!isAtRest || oldestMs < updatedAtMs || this.isPending(transactionalId)) continue;
      decision.write({ transactionalId, transaction: null });
    }
  }

  /**
   * Returns transactions that are open for longer than their producer's `transaction.timeout.ms`. Kafka only looks at
   * the start time. If a wrong clock has put that time in the future, consumers there wait until it has come.
   */
  timedOut(): readonly Transaction[] {
    const { clock } = this.#context;
    const [nowMs, monotonicMs] = [clock.nowMs(), clock.monotonicMs()];
    return [...this.#transactions.values()].filter((transaction) => {
      const { transactionalId, state, startedAtMs, timeoutMs } = transaction;
      if (state !== 'Ongoing' || this.isPending(transactionalId)) return false;
      const unchangedMs = monotonicMs - (this.#replayedAtMs.get(transaction) ?? monotonicMs);
      return timeoutMs < Math.max(nowMs - startedAtMs, unchangedMs);
    });
  }

  /** Writes the markers to all partitions of a prepared transaction, then records that it is complete. */
  complete(transaction: Transaction): void {
    const isCommit = transaction.state === 'PrepareCommit';
    const { producerId, producerEpoch, partitions } = transaction;
    const marker = {
      producerId,
      producerEpoch,
      isCommit,
      coordinatorEpoch: this.#context.leaderEpoch,
      partitions: [...partitions.values()],
    };
    const { signal } = this.#disposal;
    const { transactionalId } = transaction;
    this.#context.config.markers.write(marker, signal).then(
      (isWritten) => {
        if (isWritten && !signal.aborted) this.#writeCompletion(transactionalId, isCommit);
      },
      (error: unknown) => {
        this.#context.log('ERROR', `Writing the markers of ${transactionalId} failed: ${error}`);
      },
    );
  }

  #writeCompletion(transactionalId: string, isCommit: boolean): void {
    this.#context.run((decision) => {
      const transaction = this.#transactions.get(transactionalId);
      if (transaction === undefined || !isPrepared(transaction)) return;
      this.write(decision, {
        ...transaction,
        state: isCommit ? 'CompleteCommit' : 'CompleteAbort',
        partitions: noPartitions,
        updatedAtMs: this.#context.clock.nowMs(),
      });
      decision.onAppended((errorCode) => {
        if (errorCode === 'NONE' || this.#disposal.signal.aborted) return;
        this.#context.scheduler.after(completionRetryMs, () => {
          if (!this.#disposal.signal.aborted) this.#writeCompletion(transactionalId, isCommit);
        });
      });
    });
  }
}

/** Whether the transaction's result is committed, but its markers are not yet written to all partitions. */
export function isPrepared({ state }: Transaction): boolean {
  return state === 'PrepareCommit' || state === 'PrepareAbort';
}
