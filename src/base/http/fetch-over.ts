import type { Connection } from '../network.ts';
import { exchange, type HttpResponse } from './http-client.ts';
import { withAllHeaders } from './to-request.ts';

/** The part of `RequestInit` that works over a connection. */
export interface FetchOptions {
  readonly method?: string;
  readonly headers?: ConstructorParameters<typeof Headers>[0] | undefined;
  /** A string or bytes. Other types lead to a TypeError. */
  readonly body?: unknown;
  readonly signal?: AbortSignal | null;
}

const encoder = new TextEncoder();

/**
 * Sends a request like `fetch`, over this connection, and closes it afterwards. `host` is the Host header, such as
 * `worker1:8048`. Rejects with NetworkError or HttpError.
 * Simplified: does not follow redirects and does not keep cookies.
 */
export async function fetchOver(
  connection: Connection,
  host: string,
  target: string,
  options: FetchOptions = {},
): Promise<Response> {
  const headers = new Headers(options.headers);
  headers.set('host', host);
  const body = bodyBytes(options.body);
  const method = options.method ?? 'GET';
  const { signal } = options;
  return toResponse(
    await exchange(connection, { method, target, headers: [...headers], body, signal }),
  );
}

function bodyBytes(body: unknown): Uint8Array | undefined {
  if (body === null || body === undefined) return undefined;
  if (typeof body === 'string') return encoder.encode(body);
  if (body instanceof Uint8Array) return body.slice();
  if (body instanceof ArrayBuffer) return new Uint8Array(body.slice(0));
  throw new TypeError('a request body is a string or bytes');
}

function toResponse({ status, reason, headers, body }: HttpResponse): Response {
  const shown = headers.filter(([name]) => !/^(transfer-encoding|connection)$/i.test(name));
  const hasNoBody = status === 204 || status === 304;
  if (hasNoBody) body.cancel();
  const response = new Response(hasNoBody ? null : streamOf(body), { status, statusText: reason });
  return withAllHeaders(response, shown);
}

function streamOf(body: HttpResponse['body']): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream<Uint8Array<ArrayBuffer>>({
    async pull(controller) {
      const part = await body.read();
      if (part === undefined) controller.close();
      else controller.enqueue(part);
    },
    cancel: () => body.cancel(),
  });
}
