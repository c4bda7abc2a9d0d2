import { expect, test } from 'vitest';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import type { AuditEntry } from '../store/audit-store.ts';
import { TestEfak } from '../testing/efak.ts';
import type { QueryResult } from './query-topic.ts';

test('a query reads the records of a topic, and the audit log has it', async () => {
  const cluster = await startTestCluster();
  const efak = await TestEfak.start(cluster, {
    properties: { 'efak.sql.topic.records.max': '20' },
  });
  await efak.logIn();
  const topics = '/api/clusters/cluster1/topics';
  await efak.fetch('POST', topics, { name: 'my-orders', partitions: '1', replicationFactor: '1' });
  const records = { key: 'k{n}', value: '{"id":{n}}', count: '50' };
  await efak.fetch('POST', `${topics}/my-orders/records`, records);
  const query = (sql: string) => efak.fetch('POST', '/api/clusters/cluster1/sql', { sql });
  const sql = "select `key`, JSON(msg,'id') id from `my-orders` where JSON(msg,'id') in (3, 40)";
  expect((await (await query(sql)).json()) as QueryResult).toMatchObject({
    columns: ['key', 'id'],
    // Record 3 is not among the last 20.
    rows: [['k40', 40]],
    scanned: 20,
    isPartial: true,
    unread: [{ partition: 0, first: 0, end: 30, reason: 'limit' }],
  });
  const wrong = await query('select * from nothing');
  expect([wrong.status, await wrong.json()]).toMatchObject([
    422,
    { message: 'there is no topic nothing', code: 'noTopic', values: { topic: 'nothing' } },
  ]);
  const [, audited] = await efak.json<readonly AuditEntry[]>('GET', '/api/audit');
  expect(audited).toMatchObject({ username: 'admin', detail: sql, status: 200 });
  await efak.stop();
});
