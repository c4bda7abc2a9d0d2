import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { NodeNetwork } from '../../base/host/nodejs/node-network.ts';
import type { ProcessContext } from '../runtime/process/process-context.ts';
import { greetingBytes } from './join-lab.ts';
import { LabTunnel } from './lab-tunnel.ts';

/** Returns a client of a tunnel, and the greeting that leads to an echo server on worker1. */
async function openTunnel() {
  const network = new NodeNetwork({ hosts: { worker1: '127.0.0.1' } });
  const echo = await network.listen({ host: 'worker1', port: 0 }, (connection) =>
    connection.start({ onData: (chunk) => void connection.write([chunk]), onClose() {} }),
  );
  const kernel = { call: async () => ({ machines: [] }) };
  const ctx = { hostname: 'worker1', start: { machines: ['worker1'] }, kernel, network };
  const closing = new AbortController();
  const tunnel = await LabTunnel.open(ctx as unknown as ProcessContext, closing.signal);
  onTestFinished(() => {
    closing.abort();
    echo.dispose();
  });
  const client = connect({ host: '127.0.0.1', port: tunnel.link.port, noDelay: true });
  return { client, greeting: `connect worker1 ${echo.address.port}`.padEnd(greetingBytes) };
}

test.each([1, 35, 120])('closes a port probe of %i bytes', async (length) => {
  const { client } = await openTunnel();
  client.resume().write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'.padEnd(120).slice(0, length));
  expect(await once(client, 'close')).toEqual([false]);
});

test('closes a connection that ends inside its greeting', async () => {
  const { client, greeting } = await openTunnel();
  client.resume().end(greeting.slice(0, 30));
  expect(await once(client, 'close')).toEqual([false]);
});

test('takes a greeting in pieces, and forwards the bytes that arrive with its end', async () => {
  const { client, greeting } = await openTunnel();
  for (const piece of [greeting.slice(0, 3), greeting.slice(3, 40), `${greeting.slice(40)}hello`]) {
    await new Promise((written) => client.write(piece, written));
    await new Promise(setImmediate);
  }
  expect(String(await once(client, 'data'))).toBe('hello');
});
