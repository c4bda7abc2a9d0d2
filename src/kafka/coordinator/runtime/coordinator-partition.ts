import { javaStringHash } from '../../protocol/java-hash.ts';
import type { CoordinatorLog } from './coordinator-log.ts';

/** Returns the partition for a group or transactional id: Kafka's `Utils.abs(key.hashCode) % count`. */
export function coordinatorPartitionFor(
  key: string,
  { partitionCount, masksSignBit }: Pick<CoordinatorLog, 'partitionCount' | 'masksSignBit'>,
): number {
  const hash = javaStringHash(key);
  // The mask turns the absolute value of Integer.MIN_VALUE into 0, as in Kafka.
  return ((masksSignBit ? hash : Math.abs(hash)) & 0x7fffffff) % partitionCount;
}
