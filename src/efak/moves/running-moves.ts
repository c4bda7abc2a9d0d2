import { PartitionAdmin } from '../../kafka/client/admin/partition-admin.ts';
import { formatTopicPartition } from '../../kafka/client/connection/topic-partition.ts';
import type { ClusterAdmin } from '../collect/cluster-admin.ts';
import type { PlannedMove } from './plan-moves.ts';

export interface RunningMove extends PlannedMove {
  /** The bytes that the new replicas need and have. Undefined if a broker does not tell. */
  readonly totalBytes: number | undefined;
  readonly copiedBytes: number | undefined;
}

/** Returns all ongoing reassignments, also those of other tools. Rejects with a ClientError. */
export async function runningMoves(cluster: ClusterAdmin): Promise<readonly PlannedMove[]> {
  const ongoing = await new PartitionAdmin(cluster.admin).listReassignments();
  return ongoing.map(({ topic, partition, replicas, adding, removing }) => ({
    topic,
    partition,
    from: replicas.filter((id) => !adding.includes(id)),
    to: replicas.filter((id) => !removing.includes(id)),
  }));
}

/** Compares the sizes of the new replicas with that of the largest old one. */
export async function withProgress(
  cluster: ClusterAdmin,
  moves: readonly PlannedMove[],
): Promise<readonly RunningMove[]> {
  if (moves.length === 0) return [];
  const sizes = await cluster.replicaSizes();
  return moves.map((move) => {
    const sizeOn = (id: number) => sizes.get(`${id} ${formatTopicPartition(move)}`);
    const known = move.from.flatMap((id) => sizeOn(id) ?? []);
    if (known.length === 0) return { ...move, totalBytes: undefined, copiedBytes: undefined };
    const sizeBytes = Math.max(...known);
    const added = move.to.filter((id) => !move.from.includes(id));
    const copied = added.reduce(
      (sum, id) => sum + Math.min(sizeBytes, sizeOn(id) ?? Number.NaN),
      0,
    );
    return {
      ...move,
      totalBytes: sizeBytes * added.length,
      copiedBytes: Number.isNaN(copied) ? undefined : copied,
    };
  });
}
