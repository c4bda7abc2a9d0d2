import type { HttpOptions } from '../rest/rest-client.ts';

/** Calls a schema registry or Kafka Connect. Redirects are errors, because they could take the login elsewhere. */
export function sendHttp(url: URL, options: HttpOptions): Promise<Response> {
  return fetch(url, { ...options, redirect: 'error' }).catch((error: Error) => {
    // The message of `fetch` is only "fetch failed".
    throw error.cause instanceof Error && error.cause.message !== '' ? error.cause : error;
  });
}
