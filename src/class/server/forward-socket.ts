import { type RawData, WebSocket } from 'ws';
import { backupBytesMax } from '../work/work-limits.ts';

export interface Forwarding {
  /** The same path on the other server. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** The message that has already been received. */
  readonly first: string;
  /** Reports a failure that the operator has to repair. */
  readonly warn: (message: string) => void;
}

/** With more unsent bytes, the sender has to wait. */
const unsentBytesMax = 131_072;
/** A backup is one message. Quoting it in JSON can double its size. */
const messageBytesMax = 2 * backupBytesMax;
/** RFC 6455, section 7.4.1. */
const serviceRestart = 1012;
const firstCodeForUse = 3000;
const codesForUse = new Set([1000, 1003, 1007, 1008, 1009, 1011, 1012, 1013]);

/** Connects a WebSocket with another server. Each side gets the other's messages and its end. */
export function forward(socket: WebSocket, { url, headers, first, warn }: Forwarding): void {
  const upstream = new WebSocket(url, {
    headers,
    maxPayload: messageBytesMax,
    perMessageDeflate: false,
  });
  const early: [RawData | string, boolean][] = [[first, false]];
  const keep = (data: RawData, isBinary: boolean) => void early.push([data, isBinary]);
  // Messages that have already arrived come even now.
  socket.on('message', keep);
  socket.pause();
  upstream.once('open', () => {
    socket.off('message', keep);
    for (const [data, binary] of early) upstream.send(data, { binary });
    connect(socket, upstream);
    socket.resume();
  });
  connect(upstream, socket);
  upstream.on('error', ({ code = '', message }: NodeJS.ErrnoException) => {
    if (/CERT|UNABLE_TO_VERIFY/.test(code))
      warn(
        `Cannot forward learners to ${new URL(url).host}: ${message}. Set TLS_CERT and TLS_KEY there to a certificate that this server trusts. NODE_EXTRA_CA_CERTS adds a private authority.`,
      );
    upstream.terminate();
  });
  socket.once('close', () => upstream.terminate());
}

function connect(from: WebSocket, to: WebSocket): void {
  from.on('message', (data, binary) => {
    if (to.readyState !== WebSocket.OPEN) return;
    to.send(data, { binary }, () => {
      if (to.bufferedAmount <= unsentBytesMax) from.resume();
    });
    if (unsentBytesMax < to.bufferedAmount) from.pause();
  });
  from.once('close', (code, reason) => {
    // A paused connection would not read the answer to the close.
    to.resume();
    // Other codes only tell how a connection has ended. They cannot be sent.
    const isForUse = codesForUse.has(code) || firstCodeForUse <= code;
    to.close(isForUse ? code : serviceRestart, reason);
  });
}
