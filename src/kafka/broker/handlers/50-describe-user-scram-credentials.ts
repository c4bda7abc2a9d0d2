import { describeUserScramCredentials } from '../../controller/security/scram-credentials.ts';
import {
  describeUserScramCredentialsRequest,
  describeUserScramCredentialsResponse,
} from '../../protocol/schemas/50-describe-user-scram-credentials.ts';
import { route } from '../network/route.ts';

/**
 * DescribeUserScramCredentials (50), v0
 *
 * Lists users with SCRAM credentials: mechanism and iterations, but no keys (KIP-554).
 */
export const describeUserScramCredentialsRoute = route({
  request: describeUserScramCredentialsRequest,
  response: describeUserScramCredentialsResponse,
  handle: ({ node }, request) => describeUserScramCredentials(node.controller.image, request),
});
