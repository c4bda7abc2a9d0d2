import { errorFieldsOf, shareError } from '../../coordinator/share/share-state.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  type ShareAcknowledgeRequest,
  shareAcknowledgeRequest,
  shareAcknowledgeResponse,
} from '../../protocol/schemas/79-share-acknowledge.ts';
import { shareSessionEpochs } from '../../protocol/share-records.ts';
import { route } from '../network/route.ts';
import { ShareExchange } from '../share/share-exchange.ts';
import type { ShareContext } from '../share/share-services.ts';

/**
 * ShareAcknowledge (79), v1-2
 *
 * Accepts, releases or rejects records that a member has acquired, and responds when that is stored. Epoch -1 also
 * closes the session and releases the member's other records.
 *
 * - v2 (KIP-1222): renewal of locks.
 */
export const shareAcknowledgeRoute = route({
  request: shareAcknowledgeRequest,
  response: shareAcknowledgeResponse,
  handle: (context: ShareContext, request) =>
    handleShareAcknowledge(context, request).catch(errorFieldsOf),
});

async function handleShareAcknowledge(
  context: ShareContext,
  request: ShareAcknowledgeRequest,
): Promise<MessageInput<typeof shareAcknowledgeResponse>> {
  const { partitions } = context.node.share;
  if (request.shareSessionEpoch === shareSessionEpochs.open)
    throw shareError('INVALID_SHARE_SESSION_EPOCH');
  const session = partitions.sessionFor(request, context.client);
  const exchange = new ShareExchange(context, session, 'ShareAcknowledge');
  await exchange.acknowledge(request.topics);
  if (request.shareSessionEpoch === shareSessionEpochs.close) await partitions.close(session);
  return exchange.response(({ acknowledgeError }) => ({ ...acknowledgeError }));
}
