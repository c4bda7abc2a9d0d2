import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { childrenOf, deletion, readZnode } from '../../zookeeper/client/znodes.ts';
import { MigratingCluster } from '../testing/migration/migrating-cluster.ts';
import { OperatorSession } from '../testing/migration/operator-session.ts';
import type { Settings } from '../testing/migration/phase-settings.ts';

const authorizer = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS;User:node',
};

async function withZooKeeper(common?: Settings): Promise<MigratingCluster> {
  const lab = await new MigratingCluster(common).startZooKeeper();
  await lab.roll([1, 2], lab.settings.zkBroker);
  await lab.tool(
    'kafka-topics.sh --create --topic orders --replica-assignment 1:2 --config retention.ms=7777777',
  );
  return lab;
}

async function revert(lab: MigratingCluster, paths = ['/controller', '/migration']): Promise<void> {
  await lab.stop(3, 'SIGKILL');
  for (const path of paths) await lab.zk.call(deletion(path));
  await lab.roll([1, 2], lab.settings.zkBroker);
}

test('an operator sees the same as with Apache Kafka 3.8.0', async () => {
  const lines: string[] = [];
  const lab = await new MigratingCluster().startZooKeeper();
  await new OperatorSession(lab, (line) => lines.push(`${line}\n`)).play();
  expect(lines.join('')).toBe(
    readFileSync(new URL('testdata/kafka-3.8.0-migration.txt', import.meta.url), 'utf8'),
  );
});

test('ZooKeeper catches up with all kinds of changes after an outage, and the way back has them', async () => {
  const lab = await withZooKeeper(authorizer);
  const grant = async (user: string) => {
    await lab.tool(
      `kafka-configs.sh --alter --user ${user} --add-config SCRAM-SHA-256=[password=secret]`,
    );
    await lab.tool(`kafka-configs.sh --alter --user ${user} --add-config producer_byte_rate=5000`);
    await lab.tool(
      `kafka-acls.sh --add --allow-principal User:${user} --operation Read --topic orders`,
    );
  };
  await grant('alice');
  await lab.begin();
  await lab.roll([1, 2], lab.settings.kraftBroker);
  for (const machine of lab.ensemble.machines) machine.powerOff();
  await grant('bob');
  for (const line of [
    'kafka-configs.sh --alter --user alice --delete-config SCRAM-SHA-256',
    'kafka-configs.sh --alter --user alice --delete-config producer_byte_rate',
    'kafka-acls.sh --remove --force --allow-principal User:alice --operation Read --topic orders',
    'kafka-topics.sh --delete --topic orders',
    'kafka-topics.sh --create --topic orders --partitions 2 --config retention.ms=7777777',
  ])
    await lab.tool(line);
  // More than fits into one multi.
  for (let n = 0; n < 40; n++)
    await lab.tool(
      `kafka-acls.sh --add --allow-principal User:${'x'.repeat(30_000)} --operation Read --topic t${n}`,
    );
  expect(await lab.gauge(3, 'ZkWriteBehindLag')).toBeGreaterThan(40);
  await lab.ensemble.start();
  await lab.pause(10_000);
  expect(await lab.gauge(3, 'ZkWriteBehindLag')).toBe(0);
  expect(await childrenOf(lab.zk, '/brokers/topics/orders/partitions')).toEqual(['0', '1']);

  await lab.roll([1, 2], lab.settings.migratingBroker);
  await revert(lab);
  const users =
    (await lab.tool('kafka-configs.sh --describe --entity-type users')) +
    (await lab.tool('kafka-acls.sh --list'));
  expect(lab.cluster.broker.quorum.metadata.image.acls.size).toBe(41);
  expect(users.match(/alice|bob/g)).toEqual(['bob', 'bob', 'bob']);
  expect(await lab.tool('kafka-topics.sh --describe --topic orders')).toMatch(
    /PartitionCount: 2.*retention.ms=7777777/,
  );
});

test('while a broker runs in ZooKeeper mode, a change is confirmed only when ZooKeeper has it', async () => {
  const lab = await withZooKeeper();
  await lab.begin();
  for (const { host } of lab.ensemble.machines) lab.cluster.network.cut('worker3', host);
  const alter = 'kafka-configs.sh --alter --topic orders --add-config retention.ms=5555555';
  expect(await lab.tool(alter)).not.toContain('Completed');
  lab.cluster.network.heal();
  expect(await lab.tool(alter)).toContain('Completed');
  expect((await readZnode(lab.zk, '/config/topics/orders'))?.text).toContain('5555555');
});

test.for([['/controller'], ['/controller', '/migration']])(
  'the controller of a reverted migration leaves ZooKeeper alone (%#)',
  async (deleted) => {
    const lab = await withZooKeeper();
    await lab.begin();
    await revert(lab, deleted);
    await lab.tool('kafka-topics.sh --create --topic later');
    await lab.roll([3], lab.settings.migratingController);
    expect(lab.logOf(3)).toContain('indicates an active migration, but the ZK state does not');
    expect(await lab.tool('kafka-topics.sh --list')).toBe('later\norders\n');
  },
);

test('a second attempt waits until the /migration of the first is deleted', async () => {
  const lab = await withZooKeeper();
  await lab.begin();
  await revert(lab, ['/controller']);
  await lab.begin();
  expect(lab.logOf(3)).toContain('the /migration znode of an earlier migration');
  await lab.zk.call(deletion('/migration'));
  await lab.pause(2000);
  await lab.finalize();
  expect(await lab.tool('kafka-topics.sh --list')).toBe('orders\n');
});

test('the copy waits for a stopped broker that has replicas', async () => {
  const lab = await withZooKeeper();
  await lab.stop(2, 'SIGTERM');
  await lab.format(3, lab.cluster.broker.clusterId);
  await lab.roll([3], lab.settings.migratingController);
  await lab.roll([1], lab.settings.migratingBroker);
  expect(lab.logOf(3)).toContain('Still waiting for ZK brokers [2] found in metadata');
  expect(await lab.tool('kafka-topics.sh --create --topic meanwhile')).toContain('Created');
});

test('brokers that were left behind by the last step still move to KRaft mode', async () => {
  const lab = await withZooKeeper();
  await lab.begin();
  await lab.roll([3], lab.settings.controller);
  await lab.finalize();
  expect(await lab.tool('kafka-topics.sh --describe --topic orders')).toMatch(/Isr: \d,\d/);
});

test('a broker keeps its partitions away from a quorum that has not migrated them', async () => {
  const lab = await withZooKeeper();
  await lab.format(3, lab.cluster.broker.clusterId);
  await lab.roll([3], lab.settings.controller);
  await expect(lab.roll([1], lab.settings.kraftBroker)).rejects.toThrow(
    'has not migrated its metadata',
  );
  expect(await lab.cluster.files.stat('/kafka-logs/orders-0')).toBeDefined();
  const sameId = { ...lab.settings.migratingBroker, 'controller.quorum.voters': '1@worker3:9093' };
  await expect(lab.roll([1], sameId)).rejects.toThrow('ids that no broker has');
});

test('brokers log in to the controller listener, although their own has no logins', async () => {
  const lab = await withZooKeeper({
    ...authorizer,
    'listener.security.protocol.map': 'CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT',
    'sasl.enabled.mechanisms': 'PLAIN',
    'sasl.mechanism.controller.protocol': 'PLAIN',
    'listener.name.controller.plain.sasl.jaas.config':
      'org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="secret" user_node="secret";',
  });
  await lab.begin();
  expect(await lab.gauge(3, 'ZkMigrationState')).toBe(1);
  expect(await lab.tool('kafka-topics.sh --create --topic hybrid')).toContain('Created');
});

test('the controller of a first attempt cannot claim ZooKeeper in the epoch of the second', async () => {
  const lab = await withZooKeeper();
  const { files } = lab.cluster.machine(3);
  await lab.begin();
  await revert(lab);
  await files.rename('/kafka-logs', '/first-attempt');
  await lab.tool('kafka-topics.sh --create --topic later');
  await lab.begin();
  await lab.roll([3], lab.settings.migratingController);
  await lab.stop(3, 'SIGKILL');
  await files.remove('/kafka-logs');
  await files.rename('/first-attempt', '/kafka-logs');
  await lab.roll([3], lab.settings.migratingController);
  expect(await childrenOf(lab.zk, '/brokers/topics')).toContain('later');
  expect(lab.logOf(3)).toContain('has the same or newer epoch');
});
