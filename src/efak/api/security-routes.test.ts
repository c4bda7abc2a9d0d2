import { expect, test } from 'vitest';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { TestEfak } from '../testing/efak.ts';

const clusters = '/api/clusters/cluster1';

test('administrators see and change ACLs and quotas', async () => {
  const cluster = await startTestCluster({
    properties: {
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': 'User:ANONYMOUS',
    },
  });
  const efak = await TestEfak.start(cluster);
  await efak.logIn();
  const acl = { principal: 'User:alice', operation: 'read', resource: 'topic', name: 'orders' };
  expect((await efak.fetch('POST', `${clusters}/acls`, acl)).status).toBe(201);
  const shown = {
    principal: 'User:alice',
    host: '*',
    permission: 'ALLOW',
    operation: 'READ',
    resource: 'TOPIC',
    pattern: 'LITERAL',
    name: 'orders',
  };
  expect(await efak.json('GET', `${clusters}/acls`)).toEqual([shown]);
  const wrong = await efak.fetch('POST', `${clusters}/acls`, { ...acl, operation: 'steal' });
  expect([wrong.status, await wrong.text()]).toEqual([422, expect.stringContaining('READ, WRITE')]);
  expect((await efak.fetch('DELETE', `${clusters}/acls`, shown)).status).toBe(200);
  expect(await efak.json('GET', `${clusters}/acls`)).toEqual([]);

  const quota = { type: 'user', name: 'alice', quota: 'producer_byte_rate' };
  await efak.fetch('POST', `${clusters}/quotas`, { ...quota, value: '1024' });
  expect(await efak.json('GET', `${clusters}/quotas`)).toEqual([
    { entity: { user: 'alice' }, quotas: { producer_byte_rate: 1_024 } },
  ]);
  await efak.fetch('POST', `${clusters}/quotas`, { ...quota, value: '' });
  expect(await efak.json('GET', `${clusters}/quotas`)).toEqual([]);
  await efak.stop();
});

test('without an authorizer, the brokers say so', async () => {
  const cluster = await startTestCluster();
  const efak = await TestEfak.start(cluster);
  await efak.logIn();
  const response = await efak.fetch('GET', `${clusters}/acls`);
  expect([response.status, await response.text()]).toEqual([
    422,
    expect.stringMatching(/authorizer/i),
  ]);
  await efak.stop();
});
