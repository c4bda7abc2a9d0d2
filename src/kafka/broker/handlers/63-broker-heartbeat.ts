import {
  brokerHeartbeatRequest,
  brokerHeartbeatResponse,
} from '../../protocol/schemas/63-broker-heartbeat.ts';
import { route } from '../network/route.ts';

/**
 * BrokerHeartbeat (63), v0-1
 *
 * Keeps a broker's session with the controller alive. The response says whether the broker is fenced (KIP-631).
 */
export const brokerHeartbeatRoute = route({
  request: brokerHeartbeatRequest,
  response: brokerHeartbeatResponse,
  handle: ({ node }, request) => node.controller.heartbeat(request),
});
