import { controllerApi } from '../../controller/controller-api.ts';
import { QuorumController } from '../../controller/quorum-controller.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';
import {
  openQuorumNode,
  type QuorumNode,
  type QuorumNodeOptions,
} from '../metadata/quorum-node.ts';
import type { BrokerPorts } from '../network/broker-ports.ts';
import { sessionOptionsOf } from '../zookeeper/join-zookeeper.ts';
import { ZkSession } from '../zookeeper/zk-session.ts';
import { MigratingZkBroker } from './migrating-zk-broker.ts';
import { MigrationDriver } from './migration-driver.ts';

/**
 * Opens the metadata of a node with `zookeeper.metadata.migration.enable=true`. `zk` is the session of a broker in
 * ZooKeeper mode. Rejects with ConfigException, LogDirsError or FileError.
 */
export async function openMigratingNode(
  ports: BrokerPorts,
  config: KafkaConfig,
  zk: ZkSession | undefined,
  options: QuorumNodeOptions,
): Promise<QuorumNode> {
  if (zk !== undefined) return await MigratingZkBroker.open(ports, config, zk, options);
  const sessionOptions = sessionOptionsOf(config);
  const node = await openQuorumNode(ports, config, options);
  const { log, metadata: controller } = node;
  // The setting has no effect on a KRaft broker.
  if (!(controller instanceof QuorumController)) return node;
  const session = new ZkSession(ports, sessionOptions);
  const driver = new MigrationDriver(ports, session, { ...options, log, controller });
  return {
    ...node,
    controller: controllerApi(controller, () => driver.untilZkBrokersCanSee()),
    zkWriteBehindLag: () => driver.writeBehindLag,
    async close() {
      driver.dispose();
      await Promise.all([node.close(), session.close()]);
    },
  };
}
