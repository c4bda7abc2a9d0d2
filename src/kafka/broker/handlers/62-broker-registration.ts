import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  brokerRegistrationRequest,
  brokerRegistrationResponse,
} from '../../protocol/schemas/62-broker-registration.ts';
import type { NodeRequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * BrokerRegistration (62), v0-3
 *
 * Registers a broker with the controller (KIP-631).
 */
export const brokerRegistrationRoute = route({
  request: brokerRegistrationRequest,
  response: brokerRegistrationResponse,
  handle({ node }: NodeRequestContext, request) {
    // This node's own broker registers within the process. So another process uses the same id.
    const isImpostor = node.config.isBroker && request.brokerId === node.nodeId;
    if (!isImpostor) return node.controller.registerBroker(request);
    return { errorCode: errorCodeOf('DUPLICATE_BROKER_REGISTRATION') };
  },
});
