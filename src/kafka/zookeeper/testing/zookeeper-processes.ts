import { spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../../base/host/nodejs/free-port.ts';
import { eventually } from '../../../testing/eventually.ts';
import { localClientPorts } from '../../../testing/local-node.ts';
import {
  type BrokerLauncher,
  BrokerProcess,
  kafkaHome,
} from '../../../testing/processes/broker-process.ts';
import { sendWord } from '../client/send-word.ts';
import { ZooKeeperClient } from '../client/zookeeper-client.ts';

const ids = [1, 2, 3];
const noFormat = () => ({ status: 0, stderr: '' });

const zookeeper: BrokerLauncher = {
  name: 'ZooKeeper',
  format: noFormat,
  start: (config) =>
    spawn(process.execPath, [join(kafkaHome, 'bin', 'zookeeper-server-start.sh'), config]),
};

/** Three of our ZooKeeper servers and three brokers, ours or Apache's. Each is a process on this machine. */
export class ZooKeeperProcesses {
  readonly servers: BrokerProcess[] = [];
  readonly brokers: BrokerProcess[] = [];
  readonly #clients: ZooKeeperClient[] = [];

  get zkList(): string {
    return this.servers.map(({ bootstrap }) => bootstrap).join();
  }

  get bootstrap(): string {
    return this.brokers.map(({ bootstrap }) => bootstrap).join();
  }

  async start(launcher: BrokerLauncher): Promise<void> {
    const settings: Record<string, string> = { tickTime: '1000', initLimit: '10', syncLimit: '5' };
    for (const id of ids) settings[`server.${id}`] = `localhost:${await freePort()}:3888`;
    for (const id of ids) {
      const port = await freePort();
      const server = BrokerProcess.format(zookeeper, port, { ...settings, clientPort: `${port}` });
      appendFileSync(server.configFile, `dataDir=${server.logDir}\n`);
      mkdirSync(server.logDir);
      writeFileSync(join(server.logDir, 'myid'), `${id}`);
      this.servers.push(server);
    }
    await Promise.all(this.servers.map((server) => server.restart()));
    for (const id of ids) {
      const port = await freePort();
      this.brokers.push(
        BrokerProcess.format(
          { ...launcher, format: noFormat },
          port,
          this.#brokerSettings(id, port),
        ),
      );
    }
    await Promise.all(this.brokers.map((broker) => broker.restart()));
  }

  connect(): ZooKeeperClient {
    const options = { servers: this.servers.map(addressOf), chroot: '', sessionTimeoutMs: 20_000 };
    const client = new ZooKeeperClient(localClientPorts(), options);
    this.#clients.push(client);
    return client;
  }

  /** Waits until the ensemble has a leader, and returns it. */
  async leader(): Promise<BrokerProcess> {
    const find = async () => {
      const texts = await Promise.all(
        this.servers.map((each) => sendWord(localClientPorts(), addressOf(each), 'srvr')),
      );
      return texts.findIndex((text) => text.includes('Mode: leader'));
    };
    return this.servers[await eventually(find, (index) => index !== -1)] as BrokerProcess;
  }

  async dispose(): Promise<void> {
    for (const client of this.#clients) client.dispose();
    for (const each of [...this.brokers, ...this.servers]) {
      await each.kill('SIGKILL');
      await each.dispose();
    }
  }

  #brokerSettings(id: number, port: number): Record<string, string> {
    return {
      'broker.id': `${id}`,
      listeners: `PLAINTEXT://localhost:${port}`,
      'zookeeper.connect': this.zkList,
      'zookeeper.session.timeout.ms': '10000',
      'zookeeper.connection.timeout.ms': '60000',
      'offsets.topic.num.partitions': '1',
      'offsets.topic.replication.factor': '2',
      'group.initial.rebalance.delay.ms': '0',
    };
  }
}

function addressOf({ bootstrap }: BrokerProcess) {
  return { host: 'localhost', port: Number(bootstrap.split(':')[1]) };
}
