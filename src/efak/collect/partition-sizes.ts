import { describeLogDirsCall } from '../../kafka/client/connection/api-calls.ts';
import type { PartitionReport } from '../cluster/cluster-report.ts';
import { partitionName } from '../cluster/partition-name.ts';
import type { WatchedNode } from '../cluster/watched-node.ts';

/** Reads the sizes of a leader's replicas and adds them to `sizes`. */
export async function askSizes(
  node: WatchedNode,
  led: readonly PartitionReport[],
  sizes: Map<string, number>,
): Promise<void> {
  const names = new Set(led.map(partitionName));
  const answer = await node.ask(describeLogDirsCall, { topics: null });
  for (const { topics } of answer?.results ?? []) {
    for (const { name: topic, partitions } of topics) {
      for (const { partitionIndex: partition, partitionSize, isFutureKey } of partitions) {
        const name = partitionName({ topic, partition });
        if (names.has(name) && !isFutureKey) sizes.set(name, partitionSize);
      }
    }
  }
}
