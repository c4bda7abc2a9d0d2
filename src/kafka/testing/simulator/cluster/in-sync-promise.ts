import {
  type MetadataImage,
  type PartitionRegistration,
  topicByName,
} from '../../../controller/image/metadata-image.ts';

/**
 * Determines which acknowledged records Kafka may lose when machines lose power.
 *
 * Kafka acknowledges records before it flushes them. After a power failure, the end of a machine's
 * log may be missing, but the other in-sync replicas still have it. Records can be lost when all
 * members of a partition's ISR have lost power while they were in it. This may happen at the same
 * time, or because the last member was alone. Replicas that left the ISR earlier then truncate
 * their logs, even if they still have the records. (Kafka 4.0 remembers such replicas: KIP-966.)
 * For records that were sent before this moment, the promise is void.
 */
export class InSyncPromise {
  readonly #topics: readonly string[];
  /**
   * The nodes that have lost power, by partition. A node is removed when its lost records no longer
   * matter.
   */
  readonly #bereft = new Map<string, Set<number>>();
  /** The broker epochs of these nodes when they lost power. */
  readonly #epochs = new Map<number, number>();
  readonly #voidAtMs = new Map<string, number>();
  #image: MetadataImage | undefined;
  /** True if a node has lost power since the last call of `look`. */
  #hasNews = false;

  constructor(topics: readonly string[]) {
    this.#topics = topics;
  }

  /** The last time when the promise became void. Records that were sent later must not be lost. */
  voidAtMs(place: string): number {
    return this.#voidAtMs.get(place) ?? Number.NEGATIVE_INFINITY;
  }

  isVoid(place: string): boolean {
    return this.#voidAtMs.has(place);
  }

  isVoidSomewhere(topic: string): boolean {
    return [...this.#voidAtMs.keys()].some((place) => place.startsWith(`${topic}-`));
  }

  /**
   * True if this node may lose the ends of its logs now: every ISR still has another member with
   * all records.
   */
  canSpare(nodeId: number): boolean {
    return [...this.#partitions()].every(([place, { isr }]) => {
      const bereft = this.#bereftOf(place);
      return !isr.includes(nodeId) || isr.some((id) => id !== nodeId && !bereft.has(id));
    });
  }

  lostPower(nodeId: number): void {
    this.#hasNews = true;
    this.#epochs.set(nodeId, this.#brokerEpochOf(nodeId));
    for (const [place] of this.#partitions()) this.#bereftOf(place).add(nodeId);
  }

  /** Takes a committed metadata image. Returns the partitions whose promise is void from now on. */
  look(image: MetadataImage, nowMs: number): readonly string[] {
    const isNew = (this.#image?.provenance.offset ?? -1) < image.provenance.offset;
    if (!isNew && !this.#hasNews) return [];
    if (isNew) this.#image = image;
    this.#hasNews = false;
    const broken: string[] = [];
    for (const [place, { isr }] of this.#partitions()) {
      const bereft = this.#bereft.get(place);
      if (bereft === undefined || bereft.size === 0) continue;
      for (const id of bereft) {
        // The broker has restarted and is not in the ISR. It rejoins only with all records of the
        // leader (KIP-903).
        const isReborn = this.#brokerEpochOf(id) !== this.#epochs.get(id);
        if (isReborn && !isr.includes(id)) bereft.delete(id);
      }
      if (!isr.every((id) => bereft.has(id))) continue;
      // From now on, the remaining records are the valid ones.
      for (const id of isr) bereft.delete(id);
      this.#voidAtMs.set(place, nowMs);
      broken.push(place);
    }
    return broken;
  }

  #brokerEpochOf(id: number): number {
    return this.#image?.brokers.get(id)?.brokerEpoch ?? -1;
  }

  *#partitions(): Generator<readonly [string, PartitionRegistration]> {
    for (const topic of this.#topics) {
      const partitions = this.#image && topicByName(this.#image, topic)?.partitions;
      for (const [index, partition] of partitions?.entries() ?? []) {
        yield [`${topic}-${index}`, partition];
      }
    }
  }

  #bereftOf(place: string): Set<number> {
    const known = this.#bereft.get(place);
    if (known !== undefined) return known;
    const bereft = new Set<number>();
    this.#bereft.set(place, bereft);
    return bereft;
  }
}
