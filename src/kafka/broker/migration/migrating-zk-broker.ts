import { readMetaProperties } from '../../storage/meta-properties.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';
import { checkLogDirs } from '../config/log-dirs-check.ts';
import { BrokerLifecycle } from '../metadata/broker-lifecycle.ts';
import { openControllerRequests } from '../metadata/controller-requests.ts';
import {
  openQuorumNode,
  type QuorumNode,
  type QuorumNodeOptions,
} from '../metadata/quorum-node.ts';
import { registrationOf } from '../metadata/registration.ts';
import type { BrokerPorts } from '../network/broker-ports.ts';
import { ZkQuorumNode } from '../zookeeper/zk-quorum-node.ts';
import type { ZkSession } from '../zookeeper/zk-session.ts';

/**
 * A broker in ZooKeeper mode during a migration. It always reads its metadata from ZooKeeper. It also observes the
 * KRaft quorum, and sends its requests there while `/controller` names a KRaft controller.
 */
export class MigratingZkBroker extends ZkQuorumNode {
  readonly #ports: BrokerPorts;
  readonly #config: KafkaConfig;
  readonly #clusterId: string;
  readonly #observer: QuorumNode;

  /** Rejects with LogDirsError or FileError. */
  static async open(
    ports: BrokerPorts,
    config: KafkaConfig,
    zk: ZkSession,
    options: QuorumNodeOptions,
  ): Promise<MigratingZkBroker> {
    await deleteMetadataLog(ports, config);
    const observer = await openQuorumNode(ports, config, options);
    return new MigratingZkBroker(ports, config, zk, { ...options, observer });
  }

  private constructor(
    ports: BrokerPorts,
    config: KafkaConfig,
    zk: ZkSession,
    options: QuorumNodeOptions & { readonly observer: QuorumNode },
  ) {
    super(ports, config, zk, options);
    this.#ports = ports;
    this.#config = config;
    this.#clusterId = options.clusterId;
    this.#observer = options.observer;
  }

  get successor(): QuorumNode | undefined {
    return this.log.leaderAndEpoch.isKRaft ? this.#observer : undefined;
  }

  /** As in Kafka, the broker does not start unless the KRaft quorum accepts it. */
  override async start(signal: AbortSignal): Promise<void> {
    await this.#observer.start(signal);
    if (!signal.aborted) await this.#announce(signal);
    await super.start(signal);
  }

  override async close(): Promise<void> {
    await Promise.all([super.close(), this.#observer.close()]);
  }

  /** Tells the KRaft controller that this broker is ready. See `isAnnouncement`. */
  async #announce(signal: AbortSignal): Promise<void> {
    const [ports, config] = [this.#ports, this.#config];
    const requests = openControllerRequests(ports, config, this.#observer);
    const lifecycle = new BrokerLifecycle({
      ...ports,
      brokerId: config.nodeId,
      controller: requests.controller,
      heartbeatIntervalMs: config.number('broker.heartbeat.interval.ms'),
      registrationTimeoutMs: config.number('initial.broker.registration.timeout.ms'),
      shutdownTimeoutMs: 0,
    });
    const end = () => {
      signal.removeEventListener('abort', end);
      lifecycle.dispose();
      requests.dispose();
    };
    signal.addEventListener('abort', end);
    const identity = {
      clusterId: this.#clusterId,
      directoryIds: [],
      previousBrokerEpoch: -1,
      addresses: new Map(),
    };
    const announcement = {
      ...registrationOf(config, ports, identity),
      listeners: [],
    };
    await lifecycle.register(announcement).finally(end);
  }
}

/** Deletes the broker's copy of the KRaft log, which may come from the quorum of an earlier attempt. */
async function deleteMetadataLog(
  { files, logger }: BrokerPorts,
  { metadataLogDir, nodeId }: KafkaConfig,
): Promise<void> {
  // `metadata.log.dir` could name the directory of a controller.
  if (await readMetaProperties(files, metadataLogDir))
    await checkLogDirs(files, [metadataLogDir], nodeId, [0, 1]);
  const message = `Deleting local metadata log from ${metadataLogDir} since this is a ZK broker in migration mode.`;
  logger.log('INFO', 'kafka.server.KafkaServer', message);
  const path = `${metadataLogDir}/__cluster_metadata-0`;
  if (await files.stat(path)) await files.remove(path);
}
