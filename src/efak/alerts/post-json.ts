import { fetchOver } from '../../base/http/fetch-over.ts';
import type { Network } from '../../base/network.ts';
import type { Scheduler } from '../../base/scheduler.ts';
import { loginOf } from '../rest/rest-client.ts';

export interface PostAnswer {
  readonly status: number;
  /** The start of the body. */
  readonly text: string;
}

/** Sends JSON. Rejects if no response arrives. The host provides this function; see `EfakHost`. */
export type PostJson = (url: string, body: string) => Promise<PostAnswer>;

export const postTimeoutMs = 10_000;
const answerLengthMax = 8_192;

/** Sends plain http over the network port. For hosts without their own HTTPS client, such as lab machines. */
export function postOver(network: Network, scheduler: Scheduler): PostJson {
  return async (url, body) => {
    const { protocol, hostname, host, port, pathname, search } = new URL(url);
    if (protocol !== 'http:') throw new TypeError('only http:// addresses work here');
    const address = { host: hostname, port: Number(port === '' ? 80 : port) };
    const connection = await network.connect(address, { timeoutMs: postTimeoutMs });
    const timeout = new AbortController();
    const timer = scheduler.after(postTimeoutMs, () => timeout.abort());
    const headers = { 'content-type': 'application/json', ...loginOf(new URL(url)) };
    try {
      const options = { method: 'POST', headers, body, signal: timeout.signal };
      return await answerOf(await fetchOver(connection, host, pathname + search, options));
    } catch (cause) {
      if (!timeout.signal.aborted) throw cause;
      throw new Error(`no response in ${postTimeoutMs / 1_000} s`, { cause });
    } finally {
      timer.dispose();
    }
  };
}

export async function answerOf({ status, body }: Response): Promise<PostAnswer> {
  const reader = (body as ReadableStream<Uint8Array> | null)?.getReader();
  const decoder = new TextDecoder();
  let text = '';
  while (reader !== undefined && text.length < answerLengthMax) {
    const { done, value } = await reader.read();
    if (done) break;
    text += decoder.decode(value, { stream: true });
  }
  await reader?.cancel();
  return { status, text };
}
