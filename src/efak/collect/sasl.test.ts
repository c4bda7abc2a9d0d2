import { expect, test } from 'vitest';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { saslProperties } from '../../testing/processes/sasl-properties.ts';
import type { MessagePage } from '../records/message.ts';
import { TestEfak } from '../testing/efak.ts';
import { firstSnapshot } from '../testing/first-snapshot.ts';

test('EFAK logs in to a cluster with SASL, for watching, changing and reading', async () => {
  const cluster = await startTestCluster({ properties: saslProperties });
  const login = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
  const efak = await TestEfak.start(cluster, {
    properties: {
      'cluster1.efak.sasl.enable': 'true',
      'cluster1.efak.sasl.mechanism': 'PLAIN',
      'cluster1.efak.sasl.jaas.config': `${login} username="alice" password="alice-secret";`,
    },
  });
  await efak.logIn();
  const topics = '/api/clusters/cluster1/topics';
  await efak.fetch('POST', topics, { name: 'orders', partitions: '1', replicationFactor: '1' });
  await efak.fetch('POST', `${topics}/orders/records`, { value: 'x', count: '3' });
  await cluster.scheduler.advance(3_000);
  expect(await efak.json('GET', topics)).toMatchObject({
    rows: [{ name: 'orders', endOffsets: 3 }],
  });
  const page = await efak.json<MessagePage>('GET', `${topics}/orders/messages`);
  expect(page.messages).toHaveLength(3);
  await efak.stop();
});

test('a wrong password is logged once, as a failed login', async () => {
  const cluster = await startTestCluster({ properties: saslProperties });
  const lines: string[] = [];
  const efak = await TestEfak.start(cluster, {
    logger: { log: (_level, _source, text) => lines.push(text) },
    properties: {
      'cluster1.efak.sasl.enable': 'true',
      'cluster1.efak.sasl.mechanism': 'PLAIN',
      'cluster1.efak.sasl.jaas.config': 'Plain required username="alice" password="typo";',
    },
  });
  await cluster.scheduler.advance(120_000);
  expect(lines.filter((line) => line.includes('Invalid username or password'))).toHaveLength(1);
  await efak.logIn();
  const { refusal } = await firstSnapshot(await efak.fetch('GET', '/api/clusters/cluster1/live'));
  expect(refusal).toContain('Invalid username or password');
  await efak.stop();
});
