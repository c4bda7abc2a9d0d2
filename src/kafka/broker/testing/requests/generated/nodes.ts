import { freePort } from '../../../../../base/host/nodejs/free-port.ts';
import { NodeNetwork } from '../../../../../base/host/nodejs/node-network.ts';
import {
  type BrokerLauncher,
  BrokerProcess,
} from '../../../../../testing/processes/broker-process.ts';
import { portableCodecs } from '../../../../protocol/records/portable-codecs.ts';
import { WireClient } from '../../../../protocol/testing/wire-client.ts';
import { startTestCluster } from '../../../../testing/cluster.ts';
import { AskedNodeError } from './asked-node.ts';
import type { WithNode } from './play.ts';

const responseDeadlineMs = 15_000;

/** Our node on the virtual host. */
export const virtualNode: WithNode = async (properties, use) => {
  const ports = { broker: 29092, controller: 29093 };
  const logDir = '/asked-logs';
  const cluster = await startTestCluster({
    hosts: { 1: 'localhost' },
    properties: { ...properties(ports.broker, ports.controller), 'log.dirs': logDir },
    codecs: portableCodecs(),
  });
  const { network } = cluster.client('localhost');
  await use({
    isApache: false,
    controllerPort: ports.controller,
    logDir,
    nowMs: () => cluster.clock.nowMs(),
    connect: (listener) =>
      WireClient.connect(network, { host: 'localhost', port: ports[listener] }),
    run: (work) => cluster.run(work),
    pause: () => cluster.scheduler.advance(1),
  });
};

/** A node in a process of its own. */
export function processNode(launcher: BrokerLauncher): WithNode {
  return async (properties, use) => {
    const ports = { broker: await freePort(), controller: await freePort() };
    const config = properties(ports.broker, ports.controller);
    const node = BrokerProcess.format(launcher, ports.broker, config);
    const network = new NodeNetwork();
    try {
      await node.restart();
      await use({
        isApache: launcher.name.startsWith('Apache'),
        controllerPort: ports.controller,
        logDir: node.logDir,
        nowMs: () => Date.now(),
        connect: (listener) =>
          WireClient.connect(network, { host: 'localhost', port: ports[listener] }),
        run: inTime,
        pause: () => new Promise((resolve) => setTimeout(resolve, 1)),
      });
    } catch (cause) {
      throw new AskedNodeError(`${launcher.name} wrote:\n${node.output.slice(-4_000)}`, { cause });
    } finally {
      await node.kill('SIGKILL');
      await node.dispose();
    }
  };
}

function inTime<T>(work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new AskedNodeError('no response')), responseDeadlineMs);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
