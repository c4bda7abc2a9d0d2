import {
  alterUserScramCredentialsRequest,
  alterUserScramCredentialsResponse,
} from '../../protocol/schemas/51-alter-user-scram-credentials.ts';
import { route } from '../network/route.ts';

/**
 * AlterUserScramCredentials (51), v0
 *
 * Sets or deletes users' SCRAM credentials, through the active controller (KIP-554). The client sends salted passwords.
 */
export const alterUserScramCredentialsRoute = route({
  request: alterUserScramCredentialsRequest,
  response: alterUserScramCredentialsResponse,
  fail: ({ deletions, upsertions }, errorCode) => {
    const users = new Set([...deletions, ...upsertions].map(({ name }) => name));
    return { results: [...users].map((user) => ({ user, errorCode })) };
  },
  handle: async (context, request) => {
    const response = await context.node.controller.alterUserScramCredentials(request, context);
    await context.node.caughtUp();
    return response;
  },
});
