import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { type WebSocket, WebSocketServer } from 'ws';
import type { Disposable } from '../../base/disposable.ts';
import { loopback } from './broker-ports.ts';

/** Gets a WebSocket with its first message, which has to prove who the page is. */
export type Route = (socket: WebSocket, first: string, origin: string) => void;

const messageBytesMax = 65_536;
const greetingMsMax = 10_000;

/** Accepts WebSockets of web pages on this computer, by path. All other requests get 403. Rejects if the port is taken. */
export async function openPagePort(
  port: number,
  routes: ReadonlyMap<string, Route>,
): Promise<Disposable> {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax });
  const server = createServer((_, response) => {
    response
      .writeHead(403)
      .end('This port is for the page of a lab. Enter the pairing code there.\n');
  });
  server.on('upgrade', (request, socket, head) => {
    const [route, origin] = [routes.get(request.url ?? ''), originOf(request, port)];
    socket.on('error', () => socket.destroy());
    if (route === undefined || origin === undefined) {
      socket.end('HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n', () => socket.destroy());
      return;
    }
    sockets.handleUpgrade(request, socket, head, (opened) => {
      const silence = setTimeout(() => opened.terminate(), greetingMsMax).unref();
      opened.on('error', () => opened.terminate());
      opened.once('message', (first) => {
        clearTimeout(silence);
        route(opened, String(first), origin);
      });
    });
  });
  await once(server.listen(port, loopback), 'listening');
  return {
    dispose() {
      for (const socket of sockets.clients) socket.terminate();
      server.close();
    },
  };
}

/** Refuses a foreign name that resolves to this computer, and the opaque origin of a lab's programs and previews. */
function originOf(
  { headers: { host, origin = '' } }: IncomingMessage,
  port: number,
): string | undefined {
  return host === `${loopback}:${port}` && /^https?:\/\/[\w.:[\]-]+$/.test(origin)
    ? origin
    : undefined;
}
