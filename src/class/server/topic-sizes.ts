import type { Admin } from '../../kafka/client/admin/admin.ts';

/** Returns the bytes of each topic. A partition counts once, with its largest replica. Rejects with a ClientError. */
export async function topicSizes(
  admin: Admin,
  brokerIds: readonly number[],
): Promise<ReadonlyMap<string, number>> {
  const described = await Promise.all(brokerIds.map((id) => admin.describeLogDirs(id)));
  const replicas = described.flatMap(({ results }) => results).flatMap(({ topics }) => topics);
  const largest = new Map<string, Map<number, number>>();
  for (const { name, partitions } of replicas) {
    const sizes = largest.get(name) ?? new Map<number, number>();
    largest.set(name, sizes);
    for (const { partitionIndex: index, partitionSize } of partitions)
      sizes.set(index, Math.max(sizes.get(index) ?? 0, Number(partitionSize)));
  }
  return new Map(
    Array.from(largest, ([name, sizes]) => [name, [...sizes.values()].reduce((a, b) => a + b, 0)]),
  );
}
