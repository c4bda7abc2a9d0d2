import { sleep } from '../../../base/scheduler.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import { isInternalTopic } from '../../protocol/internal-topics.ts';
import { type Refusal, refusal } from '../../protocol/refusal.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type DeleteRecordsRequest,
  deleteRecordsRequest,
  deleteRecordsResponse,
} from '../../protocol/schemas/21-delete-records.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';
import type { Partition } from '../replication/partition.ts';
import { distinctPartitions } from './distinct-partitions.ts';

/**
 * DeleteRecords (21), v0-2
 *
 * Raises the log start offsets of partitions (KIP-107). -1 means the high watermark. Responds when all live followers
 * have raised theirs, or with REQUEST_TIMED_OUT.
 */
export const deleteRecordsRoute = route({
  request: deleteRecordsRequest,
  response: deleteRecordsResponse,
  handle: handleDeleteRecords,
  fail: (request, errorCode) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        lowWatermark: -1,
        errorCode,
      })),
    })),
  }),
});

type Response = MessageInput<typeof deleteRecordsResponse>;
type PartitionResult = {
  readonly partitionIndex: number;
  lowWatermark: number;
  errorCode: number;
};

/** A partition whose followers may not have raised their log start offsets yet. */
interface Deletion {
  readonly partition: Partition;
  readonly offset: number;
  readonly result: PartitionResult;
}

async function handleDeleteRecords(
  context: RequestContext,
  request: DeleteRecordsRequest,
): Promise<Response> {
  const deletions: Deletion[] = [];
  const topics = distinctPartitions(request.topics).map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, offset }) => {
      const partition = deleteRecords(context, name, partitionIndex, offset);
      if (partition.kind === 'refusal') {
        return { partitionIndex, lowWatermark: -1, errorCode: errorCodeOf(partition.errorCode) };
      }
      const lowWatermark = partition.log.logStartOffset;
      const result = { partitionIndex, lowWatermark, errorCode: 0 };
      deletions.push({ partition, offset: lowWatermark, result });
      return result;
    }),
  }));
  await untilFollowersDeleted(context, deletions, request.timeoutMs);
  return { topics };
}

/**
 * Waits for the followers and updates the results. Simplified: checks every 10 ms, where Kafka uses a purgatory.
 * Requests to delete records are rare.
 */
async function untilFollowersDeleted(
  { node, client }: RequestContext,
  deletions: readonly Deletion[],
  timeoutMs: number,
): Promise<void> {
  const { clock, scheduler } = node;
  let deadlineMs = clock.monotonicMs() + timeoutMs;
  // Stop waiting when the client disconnects.
  const forgetConnection = client.onClose(() => {
    deadlineMs = 0;
  });
  for (;;) {
    const waiting = lookAgain(node, deletions);
    const isOver = deadlineMs <= clock.monotonicMs();
    if (isOver) for (const { result } of waiting) result.errorCode = timedOut;
    if (isOver || waiting.length === 0) break;
    await sleep(scheduler, 10);
  }
  forgetConnection();
}

const timedOut = errorCodeOf('REQUEST_TIMED_OUT');

/** Updates the results. Returns the deletions that still wait for followers. */
function lookAgain(
  { replicas }: RequestContext['node'],
  deletions: readonly Deletion[],
): readonly Deletion[] {
  return deletions.filter(({ partition, offset, result }) => {
    result.lowWatermark = replicas.lowWatermarkOf(partition);
    if (!partition.isLeader) result.errorCode = errorCodeOf('NOT_LEADER_OR_FOLLOWER');
    return partition.isLeader && result.lowWatermark < offset;
  });
}

/** Raises the partition's log start offset. Returns the partition or an error. */
function deleteRecords(
  { node }: RequestContext,
  topic: string,
  partitionIndex: number,
  offset: number,
): Partition | Refusal {
  const partition = node.replicas.leader(topic, partitionIndex);
  if (partition.kind === 'refusal') return partition;
  if (isInternalTopic(topic)) return refusal('INVALID_TOPIC_EXCEPTION');
  // As in Kafka, records cannot be deleted from a topic that is only compacted.
  if (!partition.log.config.cleanupPolicy.includes('delete')) return refusal('POLICY_VIOLATION');
  return partition.deleteRecords(offset) ? partition : refusal('OFFSET_OUT_OF_RANGE');
}
