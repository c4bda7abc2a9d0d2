import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/host/virtual/seeded-random.ts';
import { silentLogger } from '../../base/logger.ts';
import { noCodecs } from '../protocol/records/compression.ts';
import { startTestCluster, type TestCluster } from '../testing/cluster.ts';
import { startNode } from './start-node.ts';

/** Starts a second node on the same machine, with other ports but the same `log.dirs`. */
function startSecond(cluster: TestCluster) {
  const { clock, scheduler, files } = cluster;
  const machine = cluster.machine(1);
  const ports = {
    ...{ clock, scheduler, files, logger: silentLogger, codecs: noCodecs },
    random: new SeededRandom(5),
    network: cluster.network.host(machine.host),
    process: { pid: 7, processes: machine },
  };
  return startNode(ports, {
    ...cluster.properties(),
    'controller.quorum.voters': '1@worker1:19093',
    listeners: 'PLAINTEXT://:19092,CONTROLLER://:19093',
    'advertised.listeners': 'PLAINTEXT://worker1:19092',
  });
}

test('a second node is refused while another process uses the log directory', async () => {
  const cluster = await startTestCluster();
  await expect(cluster.run(startSecond(cluster))).rejects.toThrow(
    'Failed to acquire lock on file .lock in /kafka-logs. A Kafka instance in another process or thread is using this directory.',
  );
  // The refused node must not remove the lock.
  await expect(cluster.run(startSecond(cluster))).rejects.toThrow('Failed to acquire lock');
});

test('a process that has stopped or was killed leaves no lock behind', async () => {
  const cluster = await startTestCluster();
  await cluster.crash();
  await cluster.start();
  await cluster.stop();
  const second = await cluster.run(startSecond(cluster));
  await cluster.run(second.stop());
});
