import { expect, test } from 'vitest';
import { readFile } from '../../base/file-system.ts';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import { TestEfak } from '../testing/efak.ts';
import type { AlertEvent } from './alert-store.ts';

const topics = '/api/clusters/cluster1/topics';
const database = '/ke/db/ke.db';

/** Starts EFAK with a rule for the lag of `billing`, which is 30 records behind. */
async function startWithOpenAlert(cluster: TestCluster): Promise<TestEfak> {
  const efak = await TestEfak.start(cluster);
  await efak.logIn();
  await efak.fetch('POST', topics, { name: 'orders', partitions: '3', replicationFactor: '1' });
  for (const key of ['a', 'b', 'c', 'd', 'e', 'f']) {
    await efak.fetch('POST', `${topics}/orders/records`, { key, value: 'x', count: '5' });
  }
  await reset(efak, 'earliest');
  const rule = { cluster: 'cluster1', kind: 'group-lag', target: 'billing', threshold: '25' };
  await efak.fetch('POST', '/api/alerts', { ...rule, forSeconds: '5' });
  await cluster.scheduler.advance(10_000);
  expect(await statesOf(efak)).toEqual(['PROBLEM']);
  return efak;
}

async function reset(efak: TestEfak, to: string): Promise<void> {
  const fields = { topic: 'orders', to, confirm: 'yes' };
  await efak.fetch('POST', '/api/clusters/cluster1/groups/billing/offsets', fields);
}

async function statesOf(efak: TestEfak): Promise<readonly string[]> {
  const { events } = await efak.json<{ events: AlertEvent[] }>('GET', '/api/alerts');
  return events.map(({ state }) => state).toReversed();
}

test('an open alert survives a killed EFAK, and ends when the lag falls', async () => {
  const cluster = await startTestCluster();
  const first = await startWithOpenAlert(cluster);
  const { files } = first;
  // A killed process saves nothing at its end, as when the page of a lab is loaded again.
  const saved = await readFile(files, database);
  await first.stop();
  files.create(database).write(0, [saved]);

  const second = await TestEfak.start(cluster, { files });
  await second.logIn();
  const { rules } = await second.json<{ rules: object[] }>('GET', '/api/alerts');
  expect(rules).toMatchObject([{ isFiring: true }]);
  await cluster.scheduler.advance(20_000);
  expect(await statesOf(second)).toEqual(['PROBLEM']);
  await reset(second, 'latest');
  await cluster.scheduler.advance(4_000);
  expect(await statesOf(second)).toEqual(['PROBLEM', 'NORMAL']);
  await second.stop();
});

test('an alert stays open while a broker does not tell its part of the lag', async () => {
  const cluster = await startTestCluster({ nodes: 3 });
  const efak = await startWithOpenAlert(cluster);
  cluster.machine(3).crash();
  await cluster.scheduler.advance(30_000);
  expect(await statesOf(efak)).toEqual(['PROBLEM']);
  await efak.stop();
});
