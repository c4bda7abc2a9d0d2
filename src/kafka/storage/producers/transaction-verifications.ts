import type { RecordBatch } from '../../protocol/records/record-batch.ts';

/**
 * Stands for one verification of a producer's transaction. Compared by identity, so that the answer of the
 * transaction coordinator counts for the transaction that was asked about and for no later one (VerificationGuard).
 */
export type VerificationGuard = object;

interface Verification {
  readonly guard: VerificationGuard;
  readonly startedAtMs: number;
  producerEpoch: number;
  /** A batch with a higher sequence number must wait until this one is in the log. */
  lowestSequence: number;
}

/**
 * The producers of one log whose first transactional batch waits until the transaction coordinator has confirmed their
 * transaction (KIP-890).
 * An entry ends with that batch, or with a marker that ends the transaction first.
 */
export class TransactionVerifications {
  readonly #byProducerId = new Map<number, Verification>();

  /** Returns the guard with which `batch` can be appended once the coordinator has confirmed its transaction. */
  begin(batch: VerifiedBatch, nowMs: number): VerificationGuard {
    const { producerId, producerEpoch, baseSequence } = batch;
    const known = this.#byProducerId.get(producerId);
    if (known === undefined) {
      const guard = {};
      const begun = { guard, startedAtMs: nowMs, producerEpoch, lowestSequence: baseSequence };
      this.#byProducerId.set(producerId, begun);
      return guard;
    }
    if (known.producerEpoch < producerEpoch) {
      known.producerEpoch = producerEpoch;
      known.lowestSequence = baseSequence;
    } else if (known.producerEpoch === producerEpoch) {
      known.lowestSequence = Math.min(known.lowestSequence, baseSequence);
    }
    return known.guard;
  }

  isVerified(producerId: number, guard: VerificationGuard | undefined): boolean {
    return guard !== undefined && this.#byProducerId.get(producerId)?.guard === guard;
  }

  /** The lowest sequence number that waits; undefined when none does. */
  lowestSequenceOf(producerId: number): number | undefined {
    return this.#byProducerId.get(producerId)?.lowestSequence;
  }

  end(producerId: number): void {
    this.#byProducerId.delete(producerId);
  }

  /** Forgets verifications without an append. */
  expire(nowMs: number, expirationMs: number): void {
    for (const [producerId, { startedAtMs }] of this.#byProducerId) {
      if (expirationMs <= nowMs - startedAtMs) this.#byProducerId.delete(producerId);
    }
  }
}

export type VerifiedBatch = Pick<RecordBatch, 'producerId' | 'producerEpoch' | 'baseSequence'>;
