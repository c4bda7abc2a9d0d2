import { answerOf, type PostAnswer, postTimeoutMs } from '../alerts/post-json.ts';
import { loginOf } from '../rest/rest-client.ts';

/** Sends an alert. Redirects are errors, because they could lead to hosts that are not allowed. */
export async function postJson(url: string, body: string): Promise<PostAnswer> {
  const address = new URL(url);
  const response = await fetch(address.origin + address.pathname + address.search, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...loginOf(address) },
    body,
    redirect: 'error',
    signal: AbortSignal.timeout(postTimeoutMs),
  }).catch((error: Error) => {
    // The message of `fetch` is only "fetch failed".
    throw error.cause instanceof Error && error.cause.message !== '' ? error.cause : error;
  });
  return await answerOf(response);
}
