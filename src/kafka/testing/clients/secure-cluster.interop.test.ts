import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, expect, test } from 'vitest';
import type { StartedEfak } from '../../../efak/programs/efak.ts';
import { startEfakOnNode } from '../../../efak/testing/efak-on-node.ts';
import { eventually } from '../../../testing/eventually.ts';
import { createCertificates } from '../../../testing/processes/certificates.ts';
import { ClusterProcesses } from '../../../testing/processes/cluster-processes.ts';
import { saslProperties } from '../../../testing/processes/sasl-properties.ts';

const folder = mkdtempSync(join(tmpdir(), 'brokerlab-tls-'));
const certificates = createCertificates(folder);
if (certificates === undefined) process.stderr.write('skipped: a cluster with TLS (no openssl)\n');

const login = 'org.apache.kafka.common.security.plain.PlainLoginModule required';

async function metricsOf({ handler }: StartedEfak): Promise<string> {
  const headers = { authorization: 'Bearer token' };
  const request = new Request('http://efak/metrics', { headers });
  return await (await handler(request, { host: 'test', port: 1 })).text();
}

afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.skipIf(certificates === undefined)(
  'three nodes replicate when all listeners use TLS and a login, and EFAK watches them',
  async () => {
    const { authority = '', broker = '' } = certificates ?? {};
    const jaas = saslProperties['listener.name.controller.plain.sasl.jaas.config'] ?? '';
    const cluster = await ClusterProcesses.start({
      properties: {
        ...saslProperties,
        'sasl.enabled.mechanisms': 'PLAIN',
        'listener.security.protocol.map':
          'CONTROLLER:SASL_SSL,PLAINTEXT:SASL_SSL,REPLICATION:SASL_SSL',
        'listener.name.replication.plain.sasl.jaas.config': jaas,
        'ssl.keystore.type': 'PEM',
        'ssl.keystore.location': broker,
        'ssl.truststore.type': 'PEM',
        'ssl.truststore.location': authority,
      },
    });
    const kafka = new Kafka({
      brokers: cluster.bootstrap.split(','),
      logLevel: logLevel.NOTHING,
      ssl: { ca: [readFileSync(authority, 'utf8')] },
      sasl: { mechanism: 'plain', username: 'alice', password: 'alice-secret' },
    });
    const efak = await startEfakOnNode(join(folder, 'efak'), {
      'efak.kafka.cluster.alias': 'c',
      'c.efak.bootstrap.servers': cluster.bootstrap,
      'c.efak.ssl.enable': 'true',
      'c.efak.ssl.truststore.location': authority,
      'c.efak.sasl.enable': 'true',
      'c.efak.sasl.mechanism': 'PLAIN',
      'c.efak.sasl.jaas.config': `${login} username="alice" password="alice-secret";`,
      'efak.prometheus.token': 'token',
    });
    const admin = kafka.admin();
    const producer = kafka.producer();
    try {
      await admin.connect();
      await admin.createTopics({ topics: [{ topic: 'orders', replicationFactor: 3 }] });
      await producer.connect();
      await producer.send({ topic: 'orders', acks: -1, messages: [{ value: 'tea' }] });
      const { topics } = await admin.fetchTopicMetadata({ topics: ['orders'] });
      expect(topics[0]?.partitions[0]?.isr).toHaveLength(3);
      const offset = /latest_offset\{.*topic="orders",partition="0"\} (\d+)/;
      const offsetOf = async () => offset.exec(await metricsOf(efak))?.[1];
      expect(await eventually(offsetOf, (shown) => shown === '1')).toBe('1');
    } finally {
      await efak.stop();
      await producer.disconnect();
      await admin.disconnect();
      await cluster.dispose();
    }
  },
);
