import { type Connection, NetworkError } from '../network.ts';
import { BodyQueue } from './body-queue.ts';
import type { HeaderList, HttpLimits } from './http-message.ts';
import { HttpParser } from './http-parser.ts';

export interface HttpRequest {
  readonly method: string;
  /** Path and query, such as `/metrics?name=x`. */
  readonly target: string;
  /** All headers, including `Host`. `Content-Length` (if there is a body) and `Connection: close` are added. */
  readonly headers: HeaderList;
  readonly body?: Uint8Array | undefined;
  readonly signal?: AbortSignal | null | undefined;
  readonly limits?: Partial<HttpLimits>;
}

export interface HttpResponse {
  readonly status: number;
  readonly reason: string;
  readonly headers: HeaderList;
  /** First line and headers, as received. */
  readonly headText: string;
  /**
   * The body, which is received while it is read. Reading rejects with NetworkError or HttpError if it is incomplete.
   */
  readonly body: BodyQueue;
}

const encoder = new TextEncoder();

/**
 * Sends one request over a new connection and closes the connection afterwards. Resolves when the response's headers
 * are received. Rejects with NetworkError, or with HttpError if the server does not speak HTTP/1.1.
 */
export function exchange(connection: Connection, request: HttpRequest): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const body = new BodyQueue({
      onRead: () => {
        if (!body.isFull) connection.resume();
      },
      onCancel: () => connection.dispose(),
    });
    const fail = (error: Error) => {
      reject(error);
      body.end(error);
      connection.dispose();
    };
    const parser = new HttpParser(
      'response',
      {
        onHead: ({ firstLine: [, status, reason], headers, text }) => {
          resolve({ status: Number(status), reason, headers, headText: text, body });
          return request.method === 'HEAD';
        },
        onBody: (part) => body.push(part),
        onEnd: () => {
          body.end();
          connection.dispose();
        },
      },
      request.limits,
    );
    const attempt = (action: () => void) => {
      try {
        action();
      } catch (error) {
        fail(error as Error);
      }
    };
    connection.start({
      onData: (chunk) => {
        attempt(() => parser.take(chunk));
        if (body.isFull) connection.pause();
      },
      onEnd: () => {
        if (!parser.finish()) fail(cutShort());
      },
      onClose: (error) => {
        if (error !== undefined || !parser.finish()) fail(error ?? cutShort());
      },
    });
    request.signal?.addEventListener('abort', () =>
      fail(new NetworkError('ABORTED', 'the request was cancelled')),
    );
    connection.write([headBytes(request), ...(request.body === undefined ? [] : [request.body])]);
  });
}

function cutShort(): NetworkError {
  return new NetworkError('ECONNRESET', 'the connection closed before the response was complete');
}

function headBytes({ method, target, headers, body }: HttpRequest): Uint8Array {
  const implied: HeaderList = [
    ...(body === undefined ? [] : [['Content-Length', String(body.length)] as const]),
    ['Connection', 'close'],
  ];
  const lines = [...headers, ...implied].map(([name, value]) => `${name}: ${value}\r\n`);
  return encoder.encode(`${method} ${target} HTTP/1.1\r\n${lines.join('')}\r\n`);
}
