import { topicByName } from '../../controller/image/metadata-image.ts';
import { topicNameProblem } from '../../controller/topics/topic-name.ts';
import { defaultErrorMessage, errorCodeOf } from '../../protocol/error-codes.ts';
import {
  describeProducersRequest,
  describeProducersResponse,
} from '../../protocol/schemas/61-describe-producers.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * DescribeProducers (61), v0
 *
 * Returns the state of the idempotent producers that have written to a partition (KIP-664).
 */
export const describeProducersRoute = route({
  request: describeProducersRequest,
  response: describeProducersResponse,
  handle: (context: RequestContext, request) => ({
    topics: request.topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({
        partitionIndex,
        errorMessage: null,
        ...producersOf(context, name, partitionIndex),
      })),
    })),
  }),
});

function producersOf({ node }: RequestContext, topic: string, partitionIndex: number) {
  const nameProblem = topicNameProblem(topic);
  if (nameProblem !== undefined) {
    return { errorCode: errorCodeOf('INVALID_TOPIC_EXCEPTION'), errorMessage: nameProblem };
  }
  const partition = node.replicas.readable(topic, partitionIndex);
  if (partition.kind === 'refusal') {
    const { errorCode } = partition;
    const isKnown = topicByName(node.controller.image, topic) !== undefined;
    const errorMessage = isKnown ? null : defaultErrorMessage(errorCode);
    return { errorCode: errorCodeOf(errorCode), errorMessage };
  }
  return {
    errorCode: 0,
    activeProducers: [...partition.log.producers.entries].map((entry) => ({
      producerId: entry.producerId,
      producerEpoch: entry.producerEpoch,
      lastSequence: entry.batches.at(-1)?.lastSequence ?? -1,
      lastTimestamp: entry.lastTimestamp,
      coordinatorEpoch: entry.coordinatorEpoch,
      currentTxnStartOffset: entry.currentTxnFirstOffset,
    })),
  };
}
