import {
  alterClientQuotasRequest,
  alterClientQuotasResponse,
} from '../../protocol/schemas/49-alter-client-quotas.ts';
import { route } from '../network/route.ts';

/**
 * AlterClientQuotas (49), v0-1
 *
 * Sets or removes quotas, through the active controller (KIP-546). They apply on this broker when the response is sent.
 */
export const alterClientQuotasRoute = route({
  request: alterClientQuotasRequest,
  response: alterClientQuotasResponse,
  fail: ({ entries }, errorCode) => ({
    entries: entries.map(({ entity }) => ({ errorCode, errorMessage: null, entity })),
  }),
  handle: async (context, request) => {
    const response = await context.node.controller.alterClientQuotas(request, context);
    await context.node.caughtUp();
    return response;
  },
});
