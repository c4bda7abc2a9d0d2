import { controlRecordTypeOf } from '../../protocol/records/control-records.ts';
import { batchesOf, type RecordBatch } from '../../protocol/records/record-batch.ts';
import type { OffsetAndEpoch } from '../log/raft-log.ts';
import { decodeKraftVersion, decodeVoters, type KraftVersion, type VoterSet } from './voter-set.ts';

interface Dated<T> {
  /** Offset of the record with this value; -1 if it is configured. */
  readonly offset: number;
  readonly value: T;
}

/**
 * The voters at each offset of the log (KIP-853). The configured voters count until a control record in the log or its
 * snapshot replaces them. A record counts as soon as it is in the log, committed or not.
 */
export class VoterHistory {
  #voters: Dated<VoterSet>[];
  #versions: Dated<KraftVersion>[] = [{ offset: -1, value: 0 }];

  constructor(configured: VoterSet) {
    this.#voters = [{ offset: -1, value: configured }];
  }

  get voters(): VoterSet {
    return this.#voters.at(-1)?.value ?? [];
  }

  /**
   * Offset of the last record that changed the voters; -1 if they come from the configuration or the first snapshot.
   */
  get votersOffset(): number {
    return this.#voters.at(-1)?.offset ?? -1;
  }

  get kraftVersion(): KraftVersion {
    return this.#versions.at(-1)?.value ?? 0;
  }

  /** Returns the voters after all records before `endOffset`. */
  at(endOffset: number): { readonly voters: VoterSet; readonly kraftVersion: KraftVersion } {
    const before = <T>(dated: readonly Dated<T>[]) =>
      dated.findLast(({ offset }) => offset < endOffset)?.value;
    return { voters: before(this.#voters) ?? [], kraftVersion: before(this.#versions) ?? 0 };
  }

  /**
   * Reads the control records of appended batches, starting at offset `from`. Returns the offset after the batches.
   * Throws DecodeError or CorruptRecordError.
   */
  onAppended(batches: Uint8Array, from = 0): number {
    let nextOffset = from;
    for (const batch of batchesOf(batches)) {
      nextOffset = batch.nextOffset;
      if (batch.baseOffset < from || !batch.isControl) continue;
      this.#read(batch, (index) => batch.baseOffset + index);
    }
    return nextOffset;
  }

  onTruncated(endOffset: number): void {
    const isKept = ({ offset }: Dated<unknown>) => offset < endOffset;
    this.#voters = this.#voters.filter(isKept);
    this.#versions = this.#versions.filter(isKept);
  }

  /** Replaces the history with the voters of a snapshot that the log now begins with. Throws like `onAppended`. */
  onSnapshot(id: OffsetAndEpoch, content: Uint8Array): void {
    this.onTruncated(0);
    for (const batch of batchesOf(content)) {
      if (batch.isControl) this.#read(batch, () => id.offset - 1);
    }
  }

  #read(batch: RecordBatch, offsetOf: (index: number) => number): void {
    let index = 0;
    for (const record of batch.records()) {
      const type = controlRecordTypeOf(record);
      const offset = offsetOf(index);
      if (record.value !== null && type === 'KRAFT_VOTERS') {
        this.#voters.push({ offset, value: decodeVoters(record.value) });
      }
      if (record.value !== null && type === 'KRAFT_VERSION') {
        this.#versions.push({ offset, value: decodeKraftVersion(record.value) });
      }
      index += 1;
    }
  }
}
