import type { ErrorCode } from '../../protocol/error-codes.ts';
import { isEpochExhausted, newTransaction, noPartitions, type Transaction } from './transaction.ts';

export interface ProducerIdAndEpoch {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface InitProducer {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  /** The current id and epoch of a producer that recovers from an error (KIP-360). Undefined for a new producer. */
  readonly expected: ProducerIdAndEpoch | undefined;
}

/** Whether this request needs a new producer id: the transactional id is new, or its epochs are used up. */
export function needsProducerId(
  known: Transaction | undefined,
  { expected }: InitProducer,
): boolean {
  if (known === undefined) return true;
  return (
    isEpochExhausted(known.producerEpoch) &&
    (expected === undefined || expected.producerEpoch === known.producerEpoch)
  );
}

/**
 * Returns the transactional id's state with the producer's next id and epoch, or an error. No transaction may be open
 * (Kafka's `prepareInitProducerIdTransit`).
 */
export function initialized(
  known: Transaction | undefined,
  init: InitProducer,
  { nowMs, newProducerId }: { readonly nowMs: number; readonly newProducerId: number | undefined },
): Transaction | ErrorCode {
  const current = known ?? newTransaction(init.transactionalId, newProducerId ?? -1);
  const { expected, timeoutMs } = init;
  if (expected !== undefined && !isKnownProducer(current, expected)) return 'PRODUCER_FENCED';
  const fresh = {
    ...current,
    state: 'Empty',
    partitions: noPartitions,
    timeoutMs,
    updatedAtMs: nowMs,
  } as const;
  if (known !== undefined && newProducerId !== undefined && needsProducerId(known, init)) {
    return {
      ...fresh,
      producerId: newProducerId,
      producerEpoch: 0,
      lastProducerId: known.producerId,
      lastProducerEpoch: expected === undefined ? -1 : known.producerEpoch,
    };
  }
  return withNextEpoch(fresh, expected);
}

function withNextEpoch(
  current: Transaction,
  expected: ProducerIdAndEpoch | undefined,
): Transaction | ErrorCode {
  const { producerEpoch, producerId } = current;
  const bumped = { ...current, producerEpoch: producerEpoch + 1, lastProducerId: producerId };
  if (expected === undefined) return { ...bumped, lastProducerEpoch: -1 };
  if (producerEpoch === -1 || expected.producerEpoch === producerEpoch) {
    return { ...bumped, lastProducerEpoch: producerEpoch };
  }
  // The producer repeats a request because the response was lost. Return the same result.
  return expected.producerEpoch === current.lastProducerEpoch ? current : 'PRODUCER_FENCED';
}

function isKnownProducer(current: Transaction, expected: ProducerIdAndEpoch): boolean {
  return (
    current.producerEpoch === -1 ||
    expected.producerId === current.producerId ||
    (expected.producerId === current.lastProducerId && isEpochExhausted(expected.producerEpoch))
  );
}
