import { errorFieldsOf, shareError } from '../../coordinator/share/share-state.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type DeleteShareGroupOffsetsRequest,
  deleteShareGroupOffsetsRequest,
  deleteShareGroupOffsetsResponse,
} from '../../protocol/schemas/92-delete-share-group-offsets.ts';
import { route } from '../network/route.ts';
import { topicDenied } from '../security/guard.ts';
import { topicRight } from '../share/share-guards.ts';
import type { ShareContext } from '../share/share-services.ts';

/**
 * DeleteShareGroupOffsets (92), v0
 *
 * Deletes an empty share group's state for whole topics. `share.auto.offset.reset` then applies again.
 */
export const deleteShareGroupOffsetsRoute = route({
  request: deleteShareGroupOffsetsRequest,
  response: deleteShareGroupOffsetsResponse,
  handle: (context: ShareContext, request) => handleDelete(context, request).catch(errorFieldsOf),
});

async function handleDelete(
  context: ShareContext,
  { groupId, topics }: DeleteShareGroupOffsetsRequest,
): Promise<MessageInput<typeof deleteShareGroupOffsetsResponse>> {
  const { offsets, store } = context.node.share;
  const names = topics.map(({ topicName }) => topicName);
  const allowed = new Set(names.filter(topicRight(context, 'DeleteShareGroupOffsets', 'READ')));
  const deleted = await offsets.deleteTopics(groupId, [...allowed]);
  const responses = names.map((topicName) => {
    if (!allowed.has(topicName)) return { topicName, ...errorFieldsOf(shareError(topicDenied)) };
    const topicId = store.topics.byName(topicName)?.topicId;
    if (deleted.includes(topicName)) return { topicName, topicId };
    const message = topicId && 'There is no offset information to delete.';
    return {
      topicName,
      topicId,
      ...errorFieldsOf(shareError('UNKNOWN_TOPIC_OR_PARTITION', message)),
    };
  });
  return { responses };
}
