import type { Clock } from '../../../base/clock.ts';
import {
  brokerConfigOverrides,
  type MetadataImage,
  topicConfigOverrides,
} from '../../controller/image/metadata-image.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';

export type QuotaSide = 'leader' | 'follower';

/** The partitions of a topic whose replication is throttled on this broker: all, or a set of indexes. */
type Throttled = 'all' | ReadonlySet<number>;

/** The part of a partition that a quota needs. */
interface Counted {
  readonly topic: string;
  readonly partitionIndex: number;
}

/**
 * Limits how fast this broker replicates throttled partitions (KIP-73, Kafka's `ReplicationQuotaManager`). One quota
 * is for sending as leader, another for fetching as follower. The limit is the broker's
 * `<side>.replication.throttled.rate`. It applies to the partitions in the topics'
 * `<side>.replication.throttled.replicas`. The rate is measured over the last `replication.quota.window.num` windows.
 */
export class ReplicationQuota {
  readonly #side: QuotaSide;
  readonly #clock: Clock;
  readonly #nodeId: number;
  readonly #windowMs: number;
  readonly #windowCount: number;
  /** Bytes per window, oldest first. */
  #windows: { readonly startMs: number; bytes: number }[] = [];
  #bytesPerSecond = Number.POSITIVE_INFINITY;
  #throttled: ReadonlyMap<string, Throttled> = new Map();

  constructor(side: QuotaSide, clock: Clock, config: KafkaConfig) {
    this.#side = side;
    this.#clock = clock;
    this.#nodeId = config.nodeId;
    this.#windowMs = config.number('replication.quota.window.size.seconds') * 1_000;
    this.#windowCount = config.number('replication.quota.window.num');
  }

  /** Reads the current rate and the throttled partitions from the metadata. */
  update(image: MetadataImage): void {
    const rate = brokerConfigOverrides(image, this.#nodeId).get(
      `${this.#side}.replication.throttled.rate`,
    );
    this.#bytesPerSecond = rate === undefined ? Number.POSITIVE_INFINITY : Number(rate);
    const throttled = new Map<string, Throttled>();
    const name = `${this.#side}.replication.throttled.replicas`;
    for (const topic of image.topics.byName.keys()) {
      const replicas = topicConfigOverrides(image, topic).get(name);
      if (replicas !== undefined) throttled.set(topic, parseReplicas(replicas, this.#nodeId));
    }
    this.#throttled = throttled;
  }

  isThrottled({ topic, partitionIndex }: Counted): boolean {
    if (this.#throttled.size === 0) return false;
    const throttled = this.#throttled.get(topic);
    return throttled === 'all' || throttled?.has(partitionIndex) === true;
  }

  /** Counts sent or received bytes if the partition is throttled. */
  record(partition: Counted, bytes: number): void {
    if (bytes === 0 || !this.isThrottled(partition)) return;
    const nowMs = this.#clock.monotonicMs();
    const last = this.#windows.at(-1);
    if (last !== undefined && nowMs - last.startMs < this.#windowMs) {
      last.bytes += bytes;
      return;
    }
    this.#windows.push({ startMs: nowMs, bytes });
    if (this.#windowCount < this.#windows.length) this.#windows.shift();
  }

  /** Returns how long throttled partitions must wait, in milliseconds. 0 means that the rate is below the limit. */
  waitMs(): number {
    if (this.#bytesPerSecond === Number.POSITIVE_INFINITY) return 0;
    const nowMs = this.#clock.monotonicMs();
    const spanMs = this.#windowMs * this.#windowCount;
    this.#windows = this.#windows.filter(({ startMs }) => nowMs - startMs < spanMs);
    const oldest = this.#windows[0];
    if (oldest === undefined) return 0;
    const bytes = this.#windows.reduce((sum, window) => sum + window.bytes, 0);
    const elapsedMs = Math.max(nowMs - oldest.startMs, this.#windowMs);
    const neededMs = (bytes / this.#bytesPerSecond) * 1_000;
    return neededMs <= elapsedMs ? 0 : Math.min(neededMs - elapsedMs, this.#windowMs);
  }
}

/** Parses `*` or `partition:broker` pairs. Returns the partitions for this broker. */
function parseReplicas(text: string, nodeId: number): Throttled {
  if (text.trim() === '*') return 'all';
  const partitions = new Set<number>();
  for (const pair of text.split(',')) {
    const [partition, broker] = pair.split(':');
    if (Number(broker) === nodeId) partitions.add(Number(partition));
  }
  return partitions;
}
