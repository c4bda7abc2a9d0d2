import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  offsetForLeaderEpochRequest,
  offsetForLeaderEpochResponse,
} from '../../protocol/schemas/23-offset-for-leader-epoch.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';
import { leaderEpochError } from './leader-epoch-error.ts';

/**
 * OffsetForLeaderEpoch (23), v0-4
 *
 * Returns the end offset of a leader epoch. Readers use it to find out whether the log was truncated below their
 * position (KIP-101, KIP-320).
 */
export const offsetForLeaderEpochRoute = route({
  request: offsetForLeaderEpochRequest,
  response: offsetForLeaderEpochResponse,
  handle: (context: RequestContext, request) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map((asked) => ({
        partition: asked.partition,
        ...endOfEpoch(context, topic, asked),
      })),
    })),
  }),
  fail: (request, errorCode) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition }) => ({ partition, errorCode })),
    })),
  }),
});

function endOfEpoch(
  { node }: RequestContext,
  topic: string,
  asked: { partition: number; currentLeaderEpoch: number; leaderEpoch: number },
) {
  const partition = node.replicas.leader(topic, asked.partition);
  if (partition.kind === 'refusal') return { errorCode: errorCodeOf(partition.errorCode) };
  const epochError = leaderEpochError(partition, asked.currentLeaderEpoch);
  if (epochError !== 'NONE') return { errorCode: errorCodeOf(epochError) };
  const { epoch, endOffset } = partition.log.endOffsetFor(asked.leaderEpoch);
  return { errorCode: 0, leaderEpoch: epoch, endOffset };
}
