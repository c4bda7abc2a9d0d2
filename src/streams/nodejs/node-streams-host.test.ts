import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { nodeScheduler } from '../../base/host/nodejs/node-scheduler.ts';
import { startKafka } from '../../kafka/embedded/start-kafka.ts';
import { createCertificates } from '../../testing/processes/certificates.ts';
import { StreamsClient } from '../tasks/kafka-streams.ts';
import { input, textSerdes, topologyOf } from '../testing/text-driver.ts';
import { nodeStreamsHost } from './node-streams-host.ts';

const directory = mkdtempSync(join(tmpdir(), 'streams-tls-'));
afterAll(() => rmSync(directory, { recursive: true }));
const certificates = createCertificates(directory);

test.skipIf(certificates === undefined)(
  'a trust store is read, and an untrusted certificate is named',
  async () => {
    const { authority, broker } = certificates!;
    const tls = { 'security.protocol': 'ssl', 'ssl.truststore.type': 'PEM' };
    const trusted = { 'ssl.truststore.certificates': readFileSync(authority, 'utf8') };
    const kafka = await startKafka({
      topics: ['in'],
      properties: {
        'listener.security.protocol.map': 'PLAINTEXT:SSL,CONTROLLER:PLAINTEXT',
        'inter.broker.listener.name': 'PLAINTEXT',
        'ssl.keystore.type': 'PEM',
        'ssl.keystore.key': readFileSync(broker.replace(/pem$/, 'key'), 'utf8'),
        'ssl.keystore.certificate.chain': readFileSync(broker.replace(/pem$/, 'crt'), 'utf8'),
        ...trusted,
      },
      clientProperties: { ...tls, ...trusted },
    });
    onTestFinished(kafka.stop);
    const warnings: string[] = [];
    const logger = {
      log: (level: string, _: string, line: string) => level === 'WARN' && warnings.push(line),
    };
    const instance = (more: object) =>
      new StreamsClient(
        { ...nodeStreamsHost(), logger },
        topologyOf((b) => input(b).foreach(() => {})),
        {
          'application.id': 'app',
          'bootstrap.servers': kafka.bootstrapServers,
          ...textSerdes,
          ...tls,
          ...more,
        },
      );

    await expect(instance({}).start()).rejects.toThrow(/^SSL handshake failed: .*certificate/);
    await expect(instance({ 'ssl.truststore.location': 'none.pem' }).start()).rejects.toThrow(
      'none.pem',
    );
    const streams = instance({ 'ssl.truststore.location': authority });
    await streams.start();
    await vi.waitUntil(() => streams.state() === 'RUNNING', 20_000);
    await streams.close();
    expect(warnings.filter((line) => line.includes('ssl.'))).toEqual([]);
  },
);

test("a test's fake timers do not stop the host's scheduler", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const fired = await Promise.all([
    new Promise((resolve) => nodeScheduler.after(0, () => resolve('after'))),
    new Promise((resolve) => nodeScheduler.soon(() => resolve('soon'))),
  ]);
  expect(fired).toEqual(['after', 'soon']);
});
