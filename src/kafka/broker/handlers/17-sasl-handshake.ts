import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  saslHandshakeRequest,
  saslHandshakeResponse,
} from '../../protocol/schemas/17-sasl-handshake.ts';
import { route } from '../network/route.ts';

/**
 * SaslHandshake (17), v0-1
 *
 * `SaslGate` handles the request while a client authenticates. Here it comes too late, or the listener has no SASL.
 */
export const saslHandshakeRoute = route({
  request: saslHandshakeRequest,
  response: saslHandshakeResponse,
  handle: () => ({ errorCode: errorCodeOf('ILLEGAL_SASL_STATE') }),
});
