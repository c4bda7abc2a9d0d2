import { errorCodeOf } from '../../protocol/error-codes.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type DescribeLogDirsRequest,
  describeLogDirsRequest,
  describeLogDirsResponse,
} from '../../protocol/schemas/35-describe-log-dirs.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';
import type { Partition } from '../replication/partition.ts';

/**
 * DescribeLogDirs (35), v0-4
 *
 * Returns the partitions in each directory of `log.dirs` and their sizes in bytes. A directory whose
 * disk has failed has KAFKA_STORAGE_ERROR and no partitions.
 *
 * - v4 (KIP-827): size of the volume. It is always -1, which means unknown.
 */
export const describeLogDirsRoute = route({
  request: describeLogDirsRequest,
  response: describeLogDirsResponse,
  handle: handleDescribeLogDirs,
});

type Response = MessageInput<typeof describeLogDirsResponse>;

function handleDescribeLogDirs(
  { node }: RequestContext,
  request: DescribeLogDirsRequest,
): Response {
  const asked = request.topics;
  const isAsked = ({ topic, partitionIndex }: Partition) =>
    asked === null ||
    asked.some((one) => one.topic === topic && one.partitions.includes(partitionIndex));
  const partitions = [...node.replicas.partitions()].filter(isAsked);
  const live = new Set(node.replicas.logs.liveLogDirs);
  return {
    results: node.config.logDirs.map((logDir) => {
      if (!live.has(logDir)) {
        return { errorCode: errorCodeOf('KAFKA_STORAGE_ERROR'), logDir, topics: [] };
      }
      const inside = partitions.filter(({ log }) => log.folder.startsWith(`${logDir}/`));
      return { errorCode: 0, logDir, topics: byTopic(inside), totalBytes: -1, usableBytes: -1 };
    }),
  };
}

function byTopic(partitions: readonly Partition[]) {
  const topics = new Map<string, Partition[]>();
  for (const partition of partitions) {
    const group = topics.get(partition.topic) ?? [];
    group.push(partition);
    topics.set(partition.topic, group);
  }
  return [...topics].map(([name, group]) => ({
    name,
    partitions: group.map(({ partitionIndex, log }) => ({
      partitionIndex,
      partitionSize: log.sizeBytes,
      offsetLag: Math.max(0, log.highWatermark - log.logEndOffset),
      isFutureKey: false,
    })),
  }));
}
