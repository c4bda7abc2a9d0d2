import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../../base/host/nodejs/free-port.ts';
import type { ApacheKafka } from '../../../testing/processes/apache-kafka.ts';
import { apacheKafkaLauncher, BrokerProcess } from '../../../testing/processes/broker-process.ts';
import { start } from './run-tool.ts';

/** Starts Apache ZooKeeper and two brokers of Apache Kafka. Broker 2 is the controller, and `bootstrap` is broker 1. */
export async function startZooKeeperCluster(kafka: ApacheKafka) {
  const directory = mkdtempSync(join(tmpdir(), 'zookeeper-'));
  const [config, clientPort] = [join(directory, 'zoo.cfg'), await freePort()];
  writeFileSync(
    config,
    `dataDir=${directory}\nclientPort=${clientPort}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n`,
  );
  const zookeeper = start(
    'java',
    kafka.javaArguments('org.apache.zookeeper.server.ZooKeeperServerMain', [config]),
  );
  const launcher = { ...apacheKafkaLauncher(kafka), format: () => ({ status: 0, stderr: '' }) };
  const startBroker = async (id: number) => {
    const port = await freePort();
    const broker = BrokerProcess.format(launcher, port, {
      'broker.id': `${id}`,
      listeners: `PLAINTEXT://localhost:${port}`,
      'zookeeper.connect': `127.0.0.1:${clientPort}`,
      'zookeeper.connection.timeout.ms': '60000',
      'offsets.topic.num.partitions': '1',
      'offsets.topic.replication.factor': '2',
      'transaction.state.log.num.partitions': '1',
      'transaction.state.log.replication.factor': '2',
      'transaction.state.log.min.isr': '1',
      'group.initial.rebalance.delay.ms': '0',
    });
    await broker.restart();
    return broker;
  };
  const second = await startBroker(2);
  const first = await startBroker(1);
  const stop = async () => {
    for (const broker of [first, second]) {
      await broker.kill('SIGKILL');
      await broker.dispose();
    }
    zookeeper.child.kill('SIGKILL');
    await zookeeper.ended;
    rmSync(directory, { recursive: true });
  };
  return { bootstrap: first.bootstrap, second, stop };
}
