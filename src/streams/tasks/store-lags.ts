import type { Admin } from '../../kafka/client/admin/admin.ts';
import { formatTopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import { changelogPlaces, endOffsets } from './changelog-reader.ts';
import type { LagInfo, StoreLags } from './lag-info.ts';
import type { StreamTask } from './stream-task.ts';

/** Implements `allLocalStorePartitionLags`. As in Java, a running active task has no lag. */
export async function storeLags(
  admin: Admin,
  running: readonly StreamTask[],
  catchingUp: readonly StreamTask[],
): Promise<StoreLags> {
  const places = [...running, ...catchingUp].flatMap(changelogPlaces);
  const ends = places.length === 0 ? new Map<string, number>() : await endOffsets(admin, places);
  const lags = new Map<string, Map<number, LagInfo>>();
  for (const place of places) {
    const { task, storeName, partition } = place;
    const end = ends.get(formatTopicPartition(place)) ?? 0;
    const current = running.includes(task) ? end : (task.restoredOffsets.get(storeName) ?? 0);
    const lag = {
      currentOffsetPosition: () => current,
      endOffsetPosition: () => end,
      offsetLag: () => Math.max(0, end - current),
    };
    lags.set(storeName, (lags.get(storeName) ?? new Map()).set(partition, lag));
  }
  return lags;
}
