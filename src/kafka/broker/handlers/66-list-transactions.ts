import {
  listTransactionsRequest,
  listTransactionsResponse,
} from '../../protocol/schemas/66-list-transactions.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * ListTransactions (66), v0-1
 *
 * Returns the transactional ids that this broker coordinates (KIP-664).
 *
 * - v1 (KIP-994): filter for transactions that are open longer than a given time.
 */
export const listTransactionsRoute = route({
  request: listTransactionsRequest,
  response: listTransactionsResponse,
  handle: ({ node }: RequestContext, request) => node.transactions.queries.list(request),
});
