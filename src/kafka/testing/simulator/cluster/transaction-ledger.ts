import type { Report } from '../theorems/theorem.ts';

/**
 * The state of a transaction as its producer knows it. Consumers may only see it after the producer
 * has requested the commit.
 */
type Fate = 'open' | 'committing' | 'committed' | 'aborted';

interface Known {
  readonly recordCount: number;
  fate: Fate;
  isShown: boolean;
}

const theorem = 'A transaction is atomic';

/** Compares what `read_committed` consumers read with what the producers did (KIP-98). */
export class TransactionLedger {
  readonly #report: Report;
  readonly #transactions = new Map<string, Known>();
  committedCount = 0;
  abortedCount = 0;
  shownCount = 0;

  constructor(report: Report) {
    this.#report = report;
  }

  begin(name: string, recordCount: number): void {
    this.#transactions.set(name, { recordCount, fate: 'open', isShown: false });
  }

  /**
   * The producer requests the commit. From now on the transaction may be committed, whatever the
   * response is.
   */
  committing(name: string): void {
    this.#knownOf(name).fate = 'committing';
  }

  committed(name: string): void {
    this.#knownOf(name).fate = 'committed';
    this.committedCount++;
  }

  aborted(name: string): void {
    const known = this.#knownOf(name);
    this.abortedCount++;
    if (known.isShown)
      this.#broken(`nothing of ${name}, which was aborted`, 'a reader had seen it');
    known.fate = 'aborted';
  }

  /** A `read_committed` consumer has read a record of the transaction. */
  show(name: string): void {
    const known = this.#knownOf(name);
    this.shownCount++;
    known.isShown = true;
    if (known.fate !== 'open' && known.fate !== 'aborted') return;
    this.#broken(`no record of ${name}`, `one, although the transaction is ${known.fate}`);
  }

  /** At the end: all records, read from the beginning. */
  readAll(records: readonly { readonly name: string; readonly index: number }[]): void {
    const seen = new Map<string, number[]>();
    for (const { name, index } of records) seen.set(name, [...(seen.get(name) ?? []), index]);
    for (const [name, { recordCount, fate }] of this.#transactions) {
      const indexes = (seen.get(name) ?? []).toSorted((a, b) => a - b).join(',');
      const all = Array.from({ length: recordCount }, (_, index) => index).join(',');
      const allowed = { open: [''], aborted: [''], committed: [all], committing: ['', all] }[fate];
      if (allowed.includes(indexes)) continue;
      const wanted = allowed.map((each) => `[${each}]`).join(' or ');
      this.#broken(`records ${wanted} of ${name}, which is ${fate}`, `[${indexes}]`);
    }
  }

  /**
   * Offsets are committed together with the records. So the group's offset must be that of the last
   * visible transaction.
   */
  readOffset(expected: number, found: number, producer: string): void {
    if (expected === found) return;
    this.#broken(
      `offset ${expected} of ${producer}, as in its last committed transaction`,
      `${found}`,
    );
  }

  #knownOf(name: string): Known {
    const known = this.#transactions.get(name);
    if (known !== undefined) return known;
    throw new TypeError(`nobody has begun ${name}`);
  }

  #broken(expected: string, found: string): void {
    this.#report({ theorem, expected, found });
  }
}
