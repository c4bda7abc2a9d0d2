import { isActiveBroker, type MetadataImage } from '../../controller/image/metadata-image.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';
import type { Partition } from './partition.ts';

/** The location of a consumer (KIP-392). */
export interface ReaderPlace {
  /** `client.rack`, or '' if it is not set. */
  readonly rackId: string;
  readonly listenerName: string;
}

export interface Selection {
  readonly image: MetadataImage;
  /** A partition that this broker leads. */
  readonly partition: Partition;
  readonly fetchOffset: number;
  readonly reader: ReaderPlace;
  readonly nowMs: number;
}

/** Returns the broker from which a consumer should read, or -1 for the leader. */
export type ReplicaSelector = (selection: Selection) => number;

/** Returns the selector for `replica.selector.class`, or undefined if consumers only read from leaders. */
export function replicaSelectorOf(config: KafkaConfig): ReplicaSelector | undefined {
  const name = config.optional('replica.selector.class') ?? '';
  return name.endsWith('.RackAwareReplicaSelector') ? selectByRack : undefined;
}

/**
 * Selects the leader if it is in the consumer's rack. Otherwise selects the replica in the rack with the highest log
 * end offset that has the requested offset.
 */
function selectByRack({ image, partition, fetchOffset, reader, nowMs }: Selection): number {
  if (reader.rackId === '') return -1;
  const isNear = (brokerId: number) => {
    const broker = image.brokers.get(brokerId);
    const isThere = broker?.endPoints.some(({ name }) => name === reader.listenerName) === true;
    return isThere && isActiveBroker(image, brokerId) && broker?.rack === reader.rackId;
  };
  if (isNear(partition.leaderId)) return -1;
  let best = -1;
  let bestEnd = -1;
  let bestLagMs = Number.POSITIVE_INFINITY;
  for (const {
    brokerId,
    logStartOffset,
    logEndOffset,
    lastCaughtUpMs,
  } of partition.followers.values()) {
    const hasOffset = logStartOffset <= fetchOffset && fetchOffset <= logEndOffset;
    if (!hasOffset || !isNear(brokerId)) continue;
    const lagMs = nowMs - lastCaughtUpMs;
    if (logEndOffset < bestEnd || (logEndOffset === bestEnd && bestLagMs <= lagMs)) continue;
    best = brokerId;
    bestEnd = logEndOffset;
    bestLagMs = lagMs;
  }
  return best;
}
