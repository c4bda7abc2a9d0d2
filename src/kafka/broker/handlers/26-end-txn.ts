import { errorCodeOf } from '../../protocol/error-codes.ts';
import { endTxnRequest, endTxnResponse } from '../../protocol/schemas/26-end-txn.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * EndTxn (26), v0-4
 *
 * Commits or aborts a transaction. After the response, the result is final. The markers are written to the partitions
 * afterwards.
 */
export const endTxnRoute = route({
  request: endTxnRequest,
  response: endTxnResponse,
  handle: async ({ node, apiVersion }: RequestContext, request) => {
    const errorCode = await node.transactions.end(request, request.committed);
    const isOld = apiVersion < 2 && errorCode === 'PRODUCER_FENCED';
    return { errorCode: errorCodeOf(isOld ? 'INVALID_PRODUCER_EPOCH' : errorCode) };
  },
});
