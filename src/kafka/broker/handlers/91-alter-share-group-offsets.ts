import { errorFieldsOf } from '../../coordinator/share/share-state.ts';
import { type ErrorCode, errorCodeOf } from '../../protocol/error-codes.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type AlterShareGroupOffsetsRequest,
  alterShareGroupOffsetsRequest,
  alterShareGroupOffsetsResponse,
} from '../../protocol/schemas/91-alter-share-group-offsets.ts';
import { hasPartition } from '../metadata/metadata-lookup.ts';
import { route } from '../network/route.ts';
import { topicRight } from '../share/share-guards.ts';
import type { ShareContext } from '../share/share-services.ts';

/**
 * AlterShareGroupOffsets (91), v0
 *
 * Sets the start offsets of an empty or new share group, and forgets its deliveries from these partitions.
 */
export const alterShareGroupOffsetsRoute = route({
  request: alterShareGroupOffsetsRequest,
  response: alterShareGroupOffsetsResponse,
  handle: (context: ShareContext, request) => handleAlter(context, request).catch(errorFieldsOf),
});

async function handleAlter(
  context: ShareContext,
  { groupId, topics }: AlterShareGroupOffsetsRequest,
): Promise<MessageInput<typeof alterShareGroupOffsetsResponse>> {
  const { controller, share } = context.node;
  const mayRead = topicRight(context, 'AlterShareGroupOffsets', 'READ');
  const errorOf = (topic: string, partition: number, startOffset: number): ErrorCode => {
    if (!mayRead(topic)) return 'TOPIC_AUTHORIZATION_FAILED';
    if (!hasPartition(controller.image, topic, partition)) return 'UNKNOWN_TOPIC_OR_PARTITION';
    return startOffset < -1 ? 'INVALID_REQUEST' : 'NONE';
  };
  const responses = topics.map(({ topicName, partitions }) => ({
    topicName,
    topicId: mayRead(topicName) ? share.store.topics.byName(topicName)?.topicId : undefined,
    partitions: partitions.map((each) => ({
      ...each,
      errorCode: errorCodeOf(errorOf(topicName, each.partitionIndex, each.startOffset)),
    })),
  }));
  const offsets = new Map<string, number>();
  const altered = responses.map(({ topicName, topicId = '', partitions }) => {
    const valid = partitions.filter(({ errorCode }) => errorCode === 0);
    for (const each of valid) offsets.set(`${topicId}:${each.partitionIndex}`, each.startOffset);
    return { topicName, topicId, partitions: valid.map(({ partitionIndex }) => partitionIndex) };
  });
  await share.offsets.alter(
    groupId,
    altered,
    ({ topicId, partition }) => offsets.get(`${topicId}:${partition}`) ?? -1,
  );
  return { responses };
}
