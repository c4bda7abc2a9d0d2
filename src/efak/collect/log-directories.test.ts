import { expect, onTestFinished, test } from 'vitest';
import { FileError } from '../../base/file-system.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { TestEfak } from '../testing/efak.ts';
import type { LogDirectory } from './log-directories.ts';

test('the log directories of each broker tell their size and largest replicas, and which one failed', async () => {
  const properties = { 'log.dirs': '/logs,/more' };
  const cluster = await startTestCluster({ nodes: 2, properties });
  const efak = await TestEfak.start(cluster);
  onTestFinished(() => efak.stop());
  await efak.logIn();
  const topics = '/api/clusters/cluster1/topics';
  for (const name of ['orders', 'parcels']) {
    await efak.fetch('POST', topics, { name, partitions: '2', replicationFactor: '2' });
  }
  await efak.fetch('POST', `${topics}/orders/records`, { key: 'k', value: 'x', count: '100' });
  const read = () => efak.json<LogDirectory[]>('GET', '/api/clusters/cluster1/log-dirs');
  const before = await read();
  expect(before.map(({ brokerId, path }) => `${brokerId} ${path}`)).toEqual([
    '1 /logs',
    '1 /more',
    '2 /logs',
    '2 /more',
  ]);
  for (const broker of [before.slice(0, 2), before.slice(2)]) {
    const contents = broker.flatMap(({ content }) => content ?? []);
    expect(contents.reduce((sum, { replicas }) => sum + replicas, 0)).toBe(4);
    const fullest = contents.toSorted((a, b) => b.sizeBytes - a.sizeBytes)[0];
    expect(fullest?.largest[0]).toMatchObject({ name: expect.stringMatching(/^orders-/) });
    expect(fullest?.largest[0]?.sizeBytes).toBeGreaterThan(100);
  }

  const { logs } = cluster.node(1).services.replicas;
  logs.handleLogDirFailure('/more', new FileError('EIO', '/more', 'I/O error'));
  expect((await read()).map(({ problem }) => problem)).toEqual([
    undefined,
    'failed',
    undefined,
    undefined,
  ]);
});
