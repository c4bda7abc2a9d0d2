import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { ownCertificate } from '../../package/server/certificate.ts';
import { forward } from './forward-socket.ts';

test('a leader with a self-signed certificate is refused, and the warning says what to do', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'forward-'));
  const leader = createServer(await ownCertificate(folder, ['127.0.0.1'])).listen(0, '127.0.0.1');
  const front = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => {
    leader.close();
    front.close();
    rmSync(folder, { recursive: true });
  });
  await Promise.all([once(leader, 'listening'), once(front, 'listening')]);
  const url = `wss://127.0.0.1:${(leader.address() as AddressInfo).port}/classroom`;
  const warn = vi.fn();
  front.on('connection', (socket) => forward(socket, { url, headers: {}, first: '', warn }));
  await once(new WebSocket(`ws://127.0.0.1:${(front.address() as AddressInfo).port}`), 'close');
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/self.signed.*TLS_CERT/)]]);
});
