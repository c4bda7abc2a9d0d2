import {
  unregisterBrokerRequest,
  unregisterBrokerResponse,
} from '../../protocol/schemas/64-unregister-broker.ts';
import { route } from '../network/route.ts';

/**
 * UnregisterBroker (64), v0
 *
 * Removes the registration of a broker that will not come back (KIP-631).
 */
export const unregisterBrokerRoute = route({
  request: unregisterBrokerRequest,
  response: unregisterBrokerResponse,
  handle: (context, request) => context.node.controller.unregisterBroker(request, context),
});
