import {
  directoryIds,
  isDirectoryAssignmentSupported,
  partitionRecordVersion,
} from '../features/metadata-version.ts';
import {
  isActiveBroker,
  type MetadataImage,
  metadataVersionOf,
  type Uuid,
} from '../image/metadata-image.ts';
import type { MetadataRecordInput } from '../image/metadata-record.ts';

/** Returns the record of a new partition, or undefined if no replica is active and could lead it. */
export function newPartitionRecord(
  image: MetadataImage,
  topicId: Uuid,
  partitionId: number,
  replicas: readonly number[],
): MetadataRecordInput | undefined {
  const isr = replicas.filter((id) => isActiveBroker(image, id));
  const [leader] = isr;
  if (leader === undefined) return undefined;
  const level = metadataVersionOf(image);
  return {
    kind: 'PartitionRecord',
    version: partitionRecordVersion(level),
    message: {
      partitionId,
      topicId,
      replicas,
      isr,
      leader,
      leaderEpoch: 0,
      partitionEpoch: 0,
      directories: isDirectoryAssignmentSupported(level)
        ? replicas.map((id) => defaultDirectory(image, id))
        : [],
    },
  };
}

/**
 * Returns the directory of a new replica. If the broker has several log directories, it reports the directory later
 * (KIP-858).
 */
export function defaultDirectory(image: MetadataImage, brokerId: number): Uuid {
  const broker = image.brokers.get(brokerId);
  if (broker === undefined) return directoryIds.unassigned;
  const [directory, ...others] = broker.logDirs;
  if (directory === undefined) return directoryIds.migrating;
  return others.length === 0 ? directory : directoryIds.unassigned;
}
