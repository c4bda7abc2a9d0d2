import {
  describeTransactionsRequest,
  describeTransactionsResponse,
} from '../../protocol/schemas/65-describe-transactions.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * DescribeTransactions (65), v0
 *
 * Returns the state of transactional ids that this broker coordinates (KIP-664).
 */
export const describeTransactionsRoute = route({
  request: describeTransactionsRequest,
  response: describeTransactionsResponse,
  handle: ({ node }: RequestContext, { transactionalIds }) => ({
    transactionStates: transactionalIds.map((id) => node.transactions.queries.describe(id)),
  }),
});
