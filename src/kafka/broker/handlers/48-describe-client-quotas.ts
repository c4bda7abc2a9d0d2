import { describeClientQuotas } from '../../controller/security/describe-client-quotas.ts';
import {
  describeClientQuotasRequest,
  describeClientQuotasResponse,
} from '../../protocol/schemas/48-describe-client-quotas.ts';
import { route } from '../network/route.ts';

/**
 * DescribeClientQuotas (48), v0-1
 *
 * Lists the quotas of users, client ids and addresses that match a filter (KIP-546).
 */
export const describeClientQuotasRoute = route({
  request: describeClientQuotasRequest,
  response: describeClientQuotasResponse,
  fail: (_, errorCode) => ({ errorCode, entries: null }),
  handle: ({ node }, request) => describeClientQuotas(node.controller.image, request),
});
