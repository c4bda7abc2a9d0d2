import type { Report } from './theorem.ts';

export interface KeyedRecord {
  readonly offset: number;
  readonly key: string;
  /** null: a tombstone. */
  readonly value: string | null;
  readonly appendedAtMs: number;
}

/**
 * Theorem: a compacted log has the newest record of each key, at the offset that it was appended at. A tombstone stays
 * for at least `delete.retention.ms`. All other records in the log are as they were appended.
 *
 * So a reader from the beginning ends with the same state as one that has read everything.
 */
export class CompactionKeepsNewest {
  readonly #report: Report;
  readonly #deleteRetentionMs: number;
  readonly #appended = new Map<number, KeyedRecord>();
  readonly #newest = new Map<string, KeyedRecord>();

  constructor(report: Report, deleteRetentionMs: number) {
    this.#report = report;
    this.#deleteRetentionMs = deleteRetentionMs;
  }

  appended(record: KeyedRecord): void {
    this.#appended.set(record.offset, record);
    this.#newest.set(record.key, record);
  }

  /** Compares the log with what was appended. */
  check(found: ReadonlyMap<number, Pick<KeyedRecord, 'key' | 'value'>>, nowMs: number): void {
    for (const [offset, { key, value }] of found) {
      const appended = this.#appended.get(offset);
      if (appended?.key === key && appended.value === value) continue;
      this.#broken(`the record at offset ${offset} is as it was appended`, `it is ${key}=${value}`);
    }
    for (const { offset, key, value, appendedAtMs } of this.#newest.values()) {
      const mayBeGone = value === null && this.#deleteRetentionMs <= nowMs - appendedAtMs;
      if (found.has(offset) || mayBeGone) continue;
      this.#broken(`the log has the newest record of ${key}, at offset ${offset}`, 'it is gone');
    }
  }

  #broken(expected: string, found: string): void {
    this.#report({ theorem: 'CompactionKeepsNewest', expected, found });
  }
}
