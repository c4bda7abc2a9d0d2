import { deepStrictEqual, ok } from 'node:assert';
import { VirtualProcess } from '../../../../base/host/virtual/virtual-process.ts';
import { silentLogger } from '../../../../base/logger.ts';
import { sleep } from '../../../../base/scheduler.ts';
import { NodeChannel } from '../../../broker/metadata/channel/node-channel.ts';
import type { BrokerPorts } from '../../../broker/network/broker-ports.ts';
import { startNode } from '../../../broker/start-node.ts';
import { createTopicsCall } from '../../../client/connection/api-calls.ts';
import { noCodecs } from '../../../protocol/records/compression.ts';
import { childrenOf, creation } from '../../../zookeeper/client/znodes.ts';
import { ZooKeeperClient } from '../../../zookeeper/client/zookeeper-client.ts';
import { startZooKeeper } from '../../../zookeeper/start-zookeeper.ts';
import { readZooKeeperConfig } from '../../../zookeeper/zookeeper-config.ts';
import { TestCluster } from '../../cluster.ts';
import type { DiskWorkload } from './sweep.ts';

/** A running server that keeps names in its replicated log: topics or znodes. */
interface NameServer {
  /** Rejects or never ends unless the server acknowledges the name. */
  add(name: string): Promise<unknown>;
  names(): Promise<readonly string[]>;
}

type StartServer = (ports: BrokerPorts, world: TestCluster) => Promise<NameServer>;

const host = 'worker1';
const patienceMs = 5_000;
const properties = {
  'metadata.log.segment.bytes': '600',
  'metadata.log.max.record.bytes.between.snapshots': '300',
  'metadata.max.retention.bytes': '0',
  'broker.session.timeout.ms': '1000',
  'broker.heartbeat.interval.ms': '400',
};

const startKafkaNode: StartServer = async (ports, world) => {
  const node = await startNode(ports, world.properties());
  const address = () => ({ host, port: 9092 });
  const channel = new NodeChannel(ports, {
    address,
    clientId: 'sweep',
    requestTimeoutMs: patienceMs,
  });
  return {
    async add(name) {
      const topics = [{ name, numPartitions: 1, replicationFactor: 1 }];
      const response = await channel.send(createTopicsCall, { topics, timeoutMs: patienceMs });
      ok(response.topics[0]?.errorCode === 0);
    },
    names: () => Promise.resolve([...node.quorum.metadata.image.topics.byName.keys()]),
  };
};

const startZooKeeperServer: StartServer = async (ports) => {
  const settings = { dataDir: '/data', clientPort: '2181', snapCount: '2' };
  await startZooKeeper(ports, await readZooKeeperConfig(ports.files, settings));
  const servers = [{ host, port: 2181 }];
  const client = new ZooKeeperClient(ports, { servers, chroot: '', sessionTimeoutMs: 10_000 });
  return {
    add: (name) => client.call(creation(`/${name}`, '')),
    names: () => childrenOf(client, '/'),
  };
};

/** These logs acknowledge only flushed records, so each restart here follows a power failure. */
function workload(start: StartServer): DiskWorkload {
  return async (disk) => {
    const world = new TestCluster({ properties, canLosePower: true });
    const { clock, scheduler, random } = world.client(host);
    await world.format();
    await world.files.flushDirectory('/');
    let life: VirtualProcess | undefined;
    const restart = () => {
      life?.kill();
      world.network.crash(host);
      world.files.crash();
      // ZooKeeper makes its session ids from the time of its start.
      clock.advance(1);
      const network = world.network.host(host);
      life = new VirtualProcess({ clock, scheduler, network, files: disk.over(world.files) });
      return start({ ...life, random, logger: silentLogger, codecs: noCodecs }, world);
    };
    const attempt = <T>(work: Promise<T>) =>
      world.run(
        Promise.race([
          work.catch(() => undefined),
          sleep(scheduler, patienceMs).then(() => undefined),
        ]),
      );
    const acknowledged: string[] = [];
    const add = async (server: NameServer | undefined, names: Iterable<string>) => {
      if (server === undefined) return;
      for (const name of names) await attempt(server.add(name).then(() => acknowledged.push(name)));
    };
    await add(await attempt(restart()), 'abc');
    const second = await attempt(restart());
    await add(second, 'd');
    disk.repair();
    await add(second, 'e');
    const last = await world.run(restart());
    await world.run(last.add('f'));
    const found = await world.run(last.names());
    life?.kill();
    deepStrictEqual(
      acknowledged.filter((name) => !found.includes(name)),
      [],
    );
  };
}

export const quorumWorkloads: Readonly<Record<string, DiskWorkload>> = {
  'the metadata log': workload(startKafkaNode),
  ZooKeeper: workload(startZooKeeperServer),
};
