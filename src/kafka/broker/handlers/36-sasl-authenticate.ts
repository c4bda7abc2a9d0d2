import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  saslAuthenticateRequest,
  saslAuthenticateResponse,
} from '../../protocol/schemas/36-sasl-authenticate.ts';
import { route } from '../network/route.ts';

/**
 * SaslAuthenticate (36), v0-2
 *
 * `SaslGate` handles the request while a client authenticates. Here it comes too late, or the listener has no SASL.
 */
export const saslAuthenticateRoute = route({
  request: saslAuthenticateRequest,
  response: saslAuthenticateResponse,
  handle: () => ({
    errorCode: errorCodeOf('ILLEGAL_SASL_STATE'),
    errorMessage: 'SaslAuthenticate request received after successful authentication',
  }),
});
