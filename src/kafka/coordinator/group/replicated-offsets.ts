import type { OffsetKey } from './group-record.ts';
import { type OffsetRecord, OffsetStore } from './offset-store.ts';

/**
 * The offsets that OffsetFetch may return. A shard decides on all appended offsets, but a client sees an offset only
 * after the in-sync replicas have it.
 */
export class ReplicatedOffsets {
  readonly store = new OffsetStore();
  /** Group → its records that wait for the replicas. */
  readonly #inFlight = new Map<string, Set<OffsetRecord>>();

  onAppended(record: OffsetRecord): void {
    // As in Kafka, a deleted offset disappears at once.
    if (record.value === null) this.store.replay(record);
    const records = this.#inFlight.get(record.groupId) ?? new Set();
    this.#inFlight.set(record.groupId, records.add(record));
  }

  onSettled(record: OffsetRecord, producerId: number | undefined, isCommitted: boolean): void {
    const records = this.#inFlight.get(record.groupId);
    records?.delete(record);
    if (records?.size === 0) this.#inFlight.delete(record.groupId);
    // A deletion also removes the commits that were in flight before it. In a transaction, the marker decides.
    const counts = isCommitted || record.value === null || producerId !== undefined;
    if (counts) this.store.replay(record, producerId);
  }

  /** Whether a running commit or an open transaction may still change this offset. */
  isUnstable(key: OffsetKey): boolean {
    for (const { topic, partition } of this.#inFlight.get(key.groupId) ?? []) {
      if (topic === key.topic && partition === key.partition) return true;
    }
    return this.store.isUnstable(key);
  }
}
