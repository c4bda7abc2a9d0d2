import { expect, test } from 'vitest';
import { readTextFile } from '../../../base/file-system.ts';
import { WatchedNode } from '../../../efak/cluster/watched-node.ts';
import { Producer } from '../../client/producer/producer.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import { envelopeRequest, envelopeResponse } from '../../protocol/schemas/58-envelope.ts';
import {
  brokerHeartbeatRequest,
  brokerHeartbeatResponse,
} from '../../protocol/schemas/63-broker-heartbeat.ts';
import { TestCluster } from '../../testing/cluster.ts';
import {
  childrenOf,
  creation,
  deletion,
  ensurePath,
  readZnode,
  transact,
} from '../../zookeeper/client/znodes.ts';
import { runCommand, startRecordedCluster } from '../../zookeeper/testing/recorded-cluster.ts';
import {
  listTree,
  recording,
  withoutChance,
  withoutSteps,
} from '../../zookeeper/testing/recorded-scenario.ts';
import {
  startZooKeeperCluster,
  VirtualEnsemble,
  zooKeeperMode,
} from '../../zookeeper/testing/virtual-ensemble.ts';
import { utf8 } from '../../zookeeper/wire/jute.ts';
import { callOf } from '../metadata/channel/controller-calls.ts';
import { ControllerWriter } from './controller-writer.ts';

test('the znodes equal those of Apache Kafka after the same commands and failures', async () => {
  const { cluster, zk } = await startRecordedCluster();
  const comparable = (tree: string) => withoutSteps(withoutChance(tree));
  expect(comparable(await cluster.run(listTree(zk)))).toBe(comparable(recording('znodes.txt')));
});

test('a frozen controller is replaced; it resigns and registers again when it wakes', async () => {
  const { cluster, zk } = await startZooKeeperCluster();
  await runCommand(cluster, 'kafka-topics.sh --create --topic a --replica-assignment 1:2:3');
  const state = async () =>
    (await cluster.run(readZnode(zk, '/brokers/topics/a/partitions/0/state')))?.text;
  cluster.machine(1).life?.pause();
  await cluster.scheduler.advance(10_000);
  expect(await state()).toBe(
    '{"controller_epoch":2,"leader":2,"version":1,"leader_epoch":1,"isr":[2,3]}',
  );
  cluster.machine(1).life?.resume();
  await cluster.scheduler.advance(10_000);
  expect(await state()).toContain('"isr":[2,3,1]');
  expect(cluster.logLines.join('\n')).toContain('[Controller id=1] Resigned');
});

test('the controller of an earlier epoch cannot write', async () => {
  const { cluster, zk } = await startZooKeeperCluster();
  await cluster.stop(1);
  await cluster.until(() => cluster.activeController !== undefined);
  const { log, metadata } = cluster.node(2).quorum;
  const stale = new ControllerWriter(zk, { leaderId: 1, epoch: 1, epochVersion: 1 });
  const batch = {
    baseOffset: log.logEndOffset,
    lastOffset: log.logEndOffset,
    epoch: 1,
    appendedAtMs: 0,
    values: [],
  };
  await expect(cluster.run(stale.append(batch, metadata.image))).rejects.toThrow(
    'BadVersion for /controller_epoch',
  );
});

test('brokers serve clients while ZooKeeper is down', async () => {
  const { cluster, ensemble } = await startZooKeeperCluster();
  await runCommand(cluster, 'kafka-topics.sh --create --topic a --replication-factor 3');
  for (const machine of ensemble.machines) machine.powerOff();
  await cluster.scheduler.advance(30_000);
  expect(await runCommand(cluster, 'kafka-get-offsets.sh --topic a')).toBe('a:0:0\n');
  await ensemble.start();
  await runCommand(cluster, 'kafka-topics.sh --create --topic b --replication-factor 3');
  expect(cluster.node(2).quorum.log.leaderAndEpoch).toMatchObject({ leaderId: 1, epoch: 1 });
});

test('the controller repairs znodes that were changed by hand', async () => {
  const { cluster, zk } = await startZooKeeperCluster();
  await runCommand(cluster, 'kafka-topics.sh --create --topic a');
  await cluster.run(
    transact(zk, [deletion('/config/topics/a'), creation('/brokers/topics/b', 'junk')]),
  );
  await runCommand(cluster, 'kafka-topics.sh --create --topic b');
  await cluster.scheduler.advance(100);
  expect(await cluster.run(listTree(zk))).toMatch(
    /topics\/b v1 \{"partitions".*\/config\/topics\/a v0/s,
  );
});

test('a topic whose znodes exceed one multi gets them all', async () => {
  const { cluster, zk } = await startZooKeeperCluster({ nodes: 1 });
  const name = 'a'.repeat(240);
  await runCommand(cluster, `kafka-topics.sh --create --topic ${name} --partitions 1600`);
  await cluster.scheduler.advance(100);
  expect(await cluster.run(childrenOf(zk, `/brokers/topics/${name}/partitions`))).toHaveLength(
    1600,
  );
});

test('snapshots keep the log short, and a broker starts from one', async () => {
  const properties = { 'metadata.log.max.record.bytes.between.snapshots': '200' };
  const { cluster, zk } = await startZooKeeperCluster({ properties });
  await cluster.stop(3);
  for (let n = 0; n < 20; n++) await runCommand(cluster, `kafka-topics.sh --create --topic t${n}`);
  expect((await cluster.run(childrenOf(zk, '/brokerlab/log'))).length).toBeLessThan(10);
  expect((await cluster.start(3)).quorum.metadata.image.topics.byName.size).toBe(20);
});

test('a broker without an id gets 1001 and keeps it, below its chroot', async () => {
  const properties = { 'node.id': '-1', 'zookeeper.connect': 'zk1/kafka/one' };
  const { cluster, zk } = await startZooKeeperCluster({ nodes: 1, properties });
  await cluster.stop();
  await cluster.start();
  expect(await cluster.run(childrenOf(zk, '/kafka/one/brokers/ids'))).toEqual(['1001']);
});

test('records stay on disk after the data of ZooKeeper is lost', async () => {
  const { cluster, ensemble } = await startZooKeeperCluster({ nodes: 1 });
  await runCommand(cluster, 'kafka-topics.sh --create --topic orders');
  const producer = new Producer(cluster.client(), { 'bootstrap.servers': cluster.bootstrap });
  await cluster.run(producer.sendAndWait({ topic: 'orders', value: utf8('paid-order') }));
  await cluster.run(producer.close());
  await cluster.stop();
  for (const machine of ensemble.machines) {
    machine.powerOff();
    await machine.files.remove('/data');
  }
  await cluster.files.remove('/kafka-logs/meta.properties');
  await ensemble.start();
  await cluster.start();
  await runCommand(cluster, 'kafka-topics.sh --create --topic orders');
  await cluster.scheduler.advance(120_000);
  await cluster.stop();
  await cluster.start();

  const names = (await cluster.files.list('/kafka-logs')).map(({ name }) => name);
  const stray = names.find((name) => /^orders-0\.\w{32}-stray$/.test(name));
  const segment = `/kafka-logs/${stray}/00000000000000000000.log`;
  expect(await readTextFile(cluster.files, segment)).toContain('paid-order');
  expect(names).toContain('orders-0');
});

test('a second broker with the same id gives up', async () => {
  const nodeProperties = {
    2: { 'node.id': '1', 'initial.broker.registration.timeout.ms': '20000' },
  };
  await expect(startZooKeeperCluster({ nodes: 2, nodeProperties })).rejects.toThrow(
    'KeeperErrorCode = NodeExists',
  );
});

test('a broker refuses to start without ZooKeeper, on the disk of another cluster, or in a cluster of Apache Kafka', async () => {
  const cluster = new TestCluster({ properties: zooKeeperMode });
  const ensemble = new VirtualEnsemble(cluster);
  await expect(cluster.start(1)).rejects.toThrow(
    'Timed out waiting for connection while in state: CONNECTING',
  );
  await ensemble.start();
  const zk = ensemble.connect();
  await cluster.run(ensurePath(zk, '/cluster/id', '{"version":"1","id":"theirs"}'));
  await expect(cluster.start(1)).rejects.toThrow('This broker cannot join it');
  await cluster.run(zk.call(deletion('/cluster/id')));
  await cluster.format();
  await expect(cluster.start(1)).rejects.toThrow(
    'Invalid cluster.id in: /kafka-logs/meta.properties',
  );
});

test('a client without rights cannot use the APIs of the controller on the broker’s listener', async () => {
  const properties = {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  };
  const { cluster } = await startZooKeeperCluster({ nodes: 1, properties });
  const node = new WatchedNode(cluster.client(), { machine: 'worker1', port: 9092 });
  const refused = { errorCode: errorCodeOf('CLUSTER_AUTHORIZATION_FAILED') };
  expect(await cluster.run(node.ask(callOf(envelopeRequest, envelopeResponse), {}))).toMatchObject(
    refused,
  );
  expect(
    await cluster.run(node.ask(callOf(brokerHeartbeatRequest, brokerHeartbeatResponse), {})),
  ).toMatchObject(refused);
});
