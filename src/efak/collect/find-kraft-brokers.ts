import type { SocketAddress } from '../../base/network.ts';
import { describeQuorumCall } from '../../kafka/client/connection/api-calls.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import { WatchedNode } from '../cluster/watched-node.ts';

const kafkaPort = 9092;
const hostsMax = 10;

/** Returns those ZooKeeper hosts from `zk.list` that run a KRaft broker on its default port. */
export async function findKraftBrokers(
  ports: ClientPorts,
  zkList: readonly SocketAddress[],
): Promise<readonly string[]> {
  const hosts = zkList.slice(0, hostsMax).map(({ host }) => host);
  const found = await Promise.all(
    hosts.map(async (machine) => {
      const node = new WatchedNode(ports, { machine, port: kafkaPort });
      const isThere = await node.reach();
      const isBroker =
        isThere && node.kind === 'broker' && node.versionOf(describeQuorumCall) !== undefined;
      node.dispose();
      return isBroker ? [`${machine}:${kafkaPort}`] : [];
    }),
  );
  return found.flat();
}
