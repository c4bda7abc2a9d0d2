import type { OffsetCommitValue } from '../../protocol/schemas/records/offset-commit.ts';
import type { GroupDecision } from './group-context.ts';
import type { GroupRecord, OffsetKey } from './group-record.ts';

export type OffsetRecord = Extract<GroupRecord, { kind: 'offset-commit' }>;
/** `order` is the position in the log, so that an older commit never replaces a newer one. */
type CommittedOffset = OffsetCommitValue & { readonly order: number };
type PartitionOffsets = Map<number, CommittedOffset>;
type PendingOffset = OffsetKey & { readonly value: CommittedOffset };

/** The committed offsets of the groups of one shard: group → topic → partition. */
export class OffsetStore {
  readonly #groups = new Map<string, Map<string, PartitionOffsets>>();
  /** Producer id → offsets in its open transaction. */
  readonly #pending = new Map<number, PendingOffset[]>();
  #recordCount = 0;

  /** Applies a record. `producerId` is set if the record belongs to a transaction. */
  replay({ value, ...key }: OffsetRecord, producerId?: number): void {
    this.#recordCount++;
    if (value === null) {
      this.#remove(key);
      return;
    }
    const committed = { ...value, order: this.#recordCount };
    if (producerId === undefined) {
      this.#set(key, committed);
      return;
    }
    const pending = this.#pending.get(producerId) ?? [];
    pending.push({ ...key, value: committed });
    this.#pending.set(producerId, pending);
  }

  /** Applies or drops the offsets of a transaction. Returns the groups whose offsets it committed. */
  endTransaction(producerId: number, isCommit: boolean): ReadonlySet<string> {
    const ended = this.#pending.get(producerId) ?? [];
    this.#pending.delete(producerId);
    if (!isCommit) return new Set();
    for (const { value, ...key } of ended) {
      if ((this.#find(key)?.order ?? -1) < value.order) this.#set(key, value);
    }
    return new Set(ended.map(({ groupId }) => groupId));
  }

  /** Whether an open transaction may still change this offset. */
  isUnstable({ groupId, topic, partition }: OffsetKey): boolean {
    return this.#somePending(
      (each) => each.groupId === groupId && each.topic === topic && each.partition === partition,
    );
  }

  hasPendingOf(groupId: string): boolean {
    return this.#somePending((each) => each.groupId === groupId);
  }

  #somePending(isMeant: (pending: PendingOffset) => boolean): boolean {
    for (const pending of this.#pending.values()) if (pending.some(isMeant)) return true;
    return false;
  }

  #set({ groupId, topic, partition }: OffsetKey, value: CommittedOffset): void {
    const topics = this.#groups.get(groupId) ?? new Map<string, PartitionOffsets>();
    const partitions = topics.get(topic) ?? new Map<number, CommittedOffset>();
    partitions.set(partition, value);
    topics.set(topic, partitions);
    this.#groups.set(groupId, topics);
  }

  get(key: OffsetKey): OffsetCommitValue | undefined {
    return this.#find(key);
  }

  #find({ groupId, topic, partition }: OffsetKey): CommittedOffset | undefined {
    return this.#groups.get(groupId)?.get(topic)?.get(partition);
  }

  groupIds(): Iterable<string> {
    return this.#groups.keys();
  }

  *entriesOf(groupId: string): Generator<readonly [OffsetKey, OffsetCommitValue]> {
    for (const [topic, partitions] of this.#groups.get(groupId) ?? []) {
      for (const [partition, value] of partitions) yield [{ groupId, topic, partition }, value];
    }
  }

  topicsOf(groupId: string): ReadonlyMap<string, ReadonlyMap<number, OffsetCommitValue>> {
    return this.#groups.get(groupId) ?? new Map();
  }

  countOf(groupId: string): number {
    let count = 0;
    for (const { size } of this.#groups.get(groupId)?.values() ?? []) count += size;
    return count;
  }

  delete(decision: GroupDecision, key: OffsetKey): void {
    decision.write({ kind: 'offset-commit', ...key, value: null });
  }

  deleteAll(decision: GroupDecision, groupId: string): void {
    for (const [key] of this.entriesOf(groupId)) this.delete(decision, key);
  }

  /** Returns the offsets that are not in use and whose retention time is over. */
  expired(
    groupId: string,
    /** Returns when the retention time of an offset started. Null while it is in use. */
    startMsOf: (topic: string, value: OffsetCommitValue) => number | null,
    { nowMs, retentionMs }: { readonly nowMs: number; readonly retentionMs: number },
  ): readonly OffsetKey[] {
    const expired: OffsetKey[] = [];
    for (const [key, value] of this.entriesOf(groupId)) {
      const startMs = startMsOf(key.topic, value);
      if (startMs === null) continue;
      const hasOwnEnd = value.expireTimestamp !== -1;
      const endMs = hasOwnEnd ? value.expireTimestamp : startMs + retentionMs;
      if (endMs <= nowMs) expired.push(key);
    }
    return expired;
  }

  #remove({ groupId, topic, partition }: OffsetKey): void {
    const topics = this.#groups.get(groupId);
    const partitions = topics?.get(topic);
    if (topics === undefined || partitions === undefined) return;
    partitions.delete(partition);
    if (partitions.size === 0) topics.delete(topic);
    if (topics.size === 0) this.#groups.delete(groupId);
  }
}
