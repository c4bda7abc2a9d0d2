import { expect, onTestFinished, test } from 'vitest';
import { FileError } from '../../base/file-system.ts';
import { Producer } from '../client/producer/producer.ts';
import { startTestCluster } from '../testing/cluster.ts';
import { startZooKeeperCluster } from '../zookeeper/testing/virtual-ensemble.ts';
import { startReplicationLab } from './testing/replication/replication-lab.ts';

const logDirs = { 'log.dirs': '/kafka-logs,/kafka-more' };

test('the controller learns in which log dir each replica is, and leadership leaves one that fails', async () => {
  const it = await startReplicationLab({ properties: logDirs });
  onTestFinished(() => it.end());
  const { cluster } = it;
  for (const name of ['a', 'b', 'c', 'd']) await it.createTopic(name);
  const folderOf = (name: string) => it.replicaAt(1, name).log.folder;
  const names = ['a', 'b', 'c', 'd'];
  const lost = names.find((name) => folderOf(name).startsWith('/kafka-more/')) ?? '';
  const kept = names.find((name) => folderOf(name).startsWith('/kafka-logs/')) ?? '';
  expect([lost, kept]).not.toContain('');
  expect((await it.produce(1, lost, ['x'])).error).toBe('NONE');
  const known = () => it.replicaAt(1, lost).registration.directories;
  await cluster.until(
    () => new Set([...known(), ...noDirectories]).size === 3 + noDirectories.length,
  );

  const { logs } = cluster.node(1).services.replicas;
  logs.handleLogDirFailure('/kafka-more', new FileError('EIO', '/kafka-more', 'I/O error'));
  await cluster.until(() => it.replicaAt(2, lost).isLeader || it.replicaAt(3, lost).isLeader);
  const leader = it.replicaAt(2, lost).isLeader ? 2 : 3;
  expect((await it.produce(leader, lost, ['y'])).error).toBe('NONE');
  expect(await it.read(leader, lost)).toEqual(['x', 'y']);
  expect((await it.produce(1, kept, ['z'])).error).toBe('NONE');
  const refused = await it.produce(1, lost, ['w']);
  expect(['KAFKA_STORAGE_ERROR', 'NOT_LEADER_OR_FOLLOWER']).toContain(refused.error);
});

test('a broker starts without an unreadable log dir, and has its records again after the repair', async () => {
  const cluster = await startTestCluster({ properties: logDirs });
  const write = async (topic: string) => {
    const settings = { 'bootstrap.servers': cluster.bootstrap, 'linger.ms': '0' };
    const producer = new Producer(cluster.client(), settings);
    const sent = await cluster.run(producer.sendAndWait({ topic, value: Uint8Array.of(1) }));
    await cluster.run(producer.close());
    return sent.offset;
  };
  const logs = () => cluster.node(1).services.replicas.logs.logs.map(({ folder }) => folder);
  for (const topic of ['a', 'b']) await write(topic);
  expect(logs()).toEqual(['/kafka-logs/a-0', '/kafka-more/b-0']);
  await cluster.stop();
  const meta = '/kafka-more/meta.properties';
  await cluster.files.rename(meta, `${meta}.saved`);
  await cluster.files.makeDirectory(meta);

  await cluster.start();
  expect([await write('a'), await write('new')]).toEqual([1, 0]);
  expect(logs()).toEqual(['/kafka-logs/a-0', '/kafka-logs/new-0']);

  await cluster.stop();
  await cluster.files.remove(meta);
  await cluster.files.rename(`${meta}.saved`, meta);
  await cluster.start();
  expect(await write('b')).toBe(1);
});

/** Reserved directory ids (KIP-858): unassigned, lost, and migrating. */
const noDirectories = [
  'AAAAAAAAAAAAAAAAAAAAAA',
  'AAAAAAAAAAAAAAAAAAAAAQ',
  'AAAAAAAAAAAAAAAAAAAAAg',
];

test('in ZooKeeper mode, a broker continues without its first log dir', async () => {
  const { cluster } = await startZooKeeperCluster({ properties: logDirs });
  const { services, ended } = cluster.node(1);
  const { logs } = services.replicas;
  logs.handleLogDirFailure('/kafka-logs', new FileError('EIO', '/kafka-logs', 'I/O error'));
  await cluster.scheduler.advance(60_000);
  expect(await Promise.race([ended, 'running'])).toBe('running');
  expect(logs.liveLogDirs).toEqual(['/kafka-more']);
});
