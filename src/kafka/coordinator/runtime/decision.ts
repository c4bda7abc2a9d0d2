import type { ErrorCode } from '../../protocol/error-codes.ts';

/** The producer whose transaction the records belong to. */
export interface TransactionalProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The log's proof that the transaction coordinator knows this partition. Only the log looks at it. */
  readonly guard?: object | undefined;
}

/**
 * The result of a coordinator's decision: records to append in order, and callbacks that run after the commit. API
 * responses are separate promises, because a JoinGroup also waits for other members.
 */
export class Decision<CoordinatorRecord> {
  readonly records: CoordinatorRecord[] = [];
  /** Set if the records belong to a transaction. They take effect when it commits. */
  producer: TransactionalProducer | undefined;
  readonly #callbacks: ((errorCode: ErrorCode) => void)[] = [];

  write(record: CoordinatorRecord): void {
    this.records.push(record);
  }

  /** Runs `callback` with NONE when the records are committed, or with the error if that fails. */
  onAppended(callback: (errorCode: ErrorCode) => void): void {
    this.#callbacks.push(callback);
  }

  complete(errorCode: ErrorCode): void {
    for (const callback of this.#callbacks) callback(errorCode);
  }
}
