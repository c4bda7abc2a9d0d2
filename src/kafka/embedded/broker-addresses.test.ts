import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePort, isFree } from '../../base/host/nodejs/free-port.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { Admin } from '../client/admin/admin.ts';
import { startPreferringPort } from './preferred-port.ts';
import { startKafka } from './start-kafka.ts';

vi.mock('../../base/host/nodejs/free-port.ts', { spy: true });

/** Lets another program take the port that `freePort` finds in its nth call. */
async function losePort(nth: number): Promise<void> {
  const ports: number[] = [];
  while (ports.length < nth) ports.push(await freePort());
  const rival = createServer().listen(ports.at(-1));
  onTestFinished(() => void rival.close());
  await once(rival, 'listening');
  for (const port of ports) vi.mocked(freePort).mockResolvedValueOnce(port);
}

test.each([
  ['the client port', 1, {}],
  ['the controller port', 2, {}],
  ['the guests’ port', 3, { guests: { host: 'kafka', port: 9092 } }],
  ['the last port of three brokers', 6, { brokers: 3 }],
])('Kafka starts on other ports if another program takes %s first', async (_, nth, options) => {
  const folder = mkdtempSync(join(tmpdir(), 'lost-port-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await losePort(nth);
  const kafka = await startKafka({ ...options, folder, topics: [{ name: 'orders' }] });
  onTestFinished(kafka.stop);
  const admin = Admin.create(localClientPorts(), { 'bootstrap.servers': kafka.bootstrapServers });
  onTestFinished(() => admin.close());
  expect(await admin.listTopics()).toMatchObject([{ name: 'orders' }]);
});

test('a port that the caller has chosen is tried only once', async () => {
  await losePort(1);
  const port = await freePort();
  vi.mocked(freePort).mockClear();
  await expect(startKafka({ port })).rejects.toThrow(`cannot listen on localhost:${port}`);
  expect(freePort).toHaveBeenCalledOnce();
});

test('of two brokers that both find their preferred port free, one takes another', async () => {
  const port = await freePort();
  const first = await startPreferringPort(port, {});
  onTestFinished(first.stop);
  vi.mocked(isFree).mockResolvedValueOnce(true);
  const second = await startPreferringPort(port, {});
  onTestFinished(second.stop);
  expect(first.bootstrapServers).toBe(`localhost:${port}`);
  expect(second.bootstrapServers).not.toBe(first.bootstrapServers);
});
