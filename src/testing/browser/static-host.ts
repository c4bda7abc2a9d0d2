import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import sirv from 'sirv';
import { readBuiltSite } from '../../package/server/built-site.ts';

/** A web server that is not Brokerlab's, on this machine. */
export interface OtherHost extends Disposable {
  readonly origin: string;
  /** The paths of all requests and WebSockets so far. */
  readonly paths: readonly string[];
}

export async function openHost(respond: RequestListener): Promise<OtherHost> {
  const paths: string[] = [];
  const server = createServer(respond).listen(0, '127.0.0.1');
  server.on('request', ({ url = '' }) => paths.push(url));
  await once(server, 'listening');
  return {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    paths,
    [Symbol.dispose]() {
      server.closeAllConnections();
      server.close();
    },
  };
}

/** Serves the built site as a plain file server does, with no headers but these. */
export function openStaticHost(headers: Readonly<Record<string, string>> = {}): Promise<OtherHost> {
  const files = sirv(readBuiltSite().folder);
  return openHost((request, response) => {
    response.setHeaders(new Headers(headers));
    if (request.url === '/prefetch.json') response.end('[]');
    else files(request, response);
  });
}
