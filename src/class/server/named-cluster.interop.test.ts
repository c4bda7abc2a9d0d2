import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { startKafka } from '../../kafka/embedded/start-kafka.ts';
import { localClientPorts } from '../../testing/local-node.ts';
import { findApacheKafka } from '../../testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, brokerlab } from '../../testing/processes/broker-process.ts';
import {
  adminAs,
  ClusterClass,
  readAs,
  startNamedCluster,
  writeAs,
} from '../testing/cluster-class.ts';
import { openClassroom, readClusterConfig } from './classroom.ts';

const apache = findApacheKafka({ fetch: false });
const launcher = 'reason' in apache ? brokerlab : apacheKafkaLauncher(apache);

test(`${launcher.name} as the class's cluster keeps its other topics safe, and its records when the room moves`, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'named-cluster-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'client.properties');
  const kafka = await startNamedCluster(file, {
    launcher,
    nodes: 1,
    properties: { 'offsets.topic.num.partitions': '1' },
  });
  onTestFinished(() => kafka.dispose());
  const events = await startKafka();
  onTestFinished(() => events.stop());
  const cluster = await readClusterConfig(file);
  const serve = async () => {
    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => void server.close());
    const shared = { bootstrapServers: events.bootstrapServers, url, secret: 'secret' };
    return { url, classroom: await openClassroom(server, { folder, cluster, shared }) };
  };
  const leader = await serve();
  const other = await serve();
  onTestFinished(() => other.classroom.close());
  const root = Admin.create(localClientPorts(), cluster.adminProperties);
  onTestFinished(() => root.close());
  const shape = { partitionCount: 1, replicationFactor: 1, configs: {} };
  const topicsOf = async (admin: Admin) =>
    (await admin.listTopics()).flatMap(({ name, isInternal }) => (isInternal ? [] : name));
  await root.createTopic({ name: 'root-salaries', ...shape });

  const group = new ClusterClass(leader.url, leader.classroom.instructorTokens[0] ?? '');
  onTestFinished(() => group.close());
  await group.openCluster();
  // This learner takes the name of the super user. The other server forwards the learner's connections.
  const learner = await group.join('Root', other.url);
  const topic = `${learner.user}-tea`;
  await adminAs(learner, (admin) => admin.createTopic({ name: topic, ...shape }));
  await writeAs(learner, topic, 'green');
  expect(await adminAs(learner, topicsOf)).toEqual([topic]);

  await leader.classroom.close();
  expect(await readAs(learner, topic, 'class-readers')).toEqual(['green']);
  await learner.browser.until(() => learner.browser.isIn);
  learner.browser.send({ type: 'leave' });
  await expect.poll(() => topicsOf(root)).toEqual(['root-salaries']);
}, 240_000);
