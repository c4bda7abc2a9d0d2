import {
  isActiveBroker,
  type MetadataImage,
  topicByName,
} from '../../controller/image/metadata-image.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';

/** A broker's address on one listener. */
export interface BrokerNode {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  /** Whether the controller has fenced the broker, so that clients must not use it. */
  readonly isFenced?: boolean;
}

export const noNode: BrokerNode = { nodeId: -1, host: '', port: -1, rack: null };

/** Returns the broker's address, or undefined if the broker is fenced or does not have the listener. */
export function brokerNode(
  image: MetadataImage,
  brokerId: number,
  listenerName: string,
): BrokerNode | undefined {
  return isActiveBroker(image, brokerId)
    ? registeredBroker(image, brokerId, listenerName)
    : undefined;
}

function registeredBroker(
  image: MetadataImage,
  brokerId: number,
  listenerName: string,
): BrokerNode | undefined {
  const registration = image.brokers.get(brokerId);
  const endPoint = registration?.endPoints.find(({ name }) => name === listenerName);
  if (registration === undefined || endPoint === undefined) return undefined;
  return { nodeId: brokerId, host: endPoint.host, port: endPoint.port, rack: registration.rack };
}

/** Returns all registered brokers with the listener, including fenced ones, sorted by id. */
export function registeredBrokerNodes(
  image: MetadataImage,
  listenerName: string,
): readonly BrokerNode[] {
  return [...image.brokers.keys()]
    .sort((a, b) => a - b)
    .map((brokerId) => registeredBroker(image, brokerId, listenerName))
    .filter((node) => node !== undefined)
    .map((node) => ({ ...node, isFenced: !isActiveBroker(image, node.nodeId) }));
}

/** Returns all active brokers with the listener, sorted by id as in Kafka. */
export function brokerNodes(image: MetadataImage, listenerName: string): readonly BrokerNode[] {
  return [...image.brokers.keys()]
    .sort((a, b) => a - b)
    .map((brokerId) => brokerNode(image, brokerId, listenerName))
    .filter((node) => node !== undefined);
}

export function hasPartition(image: MetadataImage, topic: string, partition: number): boolean {
  return topicByName(image, topic)?.partitions[partition] !== undefined;
}

/**
 * Returns the controller that a broker names to clients. They cannot reach a KRaft controller, so Kafka names any live
 * broker, which forwards their requests.
 */
export function advertisedControllerId(
  { nodeId, usesZooKeeper, isMigrating, voters }: KafkaConfig,
  activeControllerId = -1,
): number {
  const hasMigrated = isMigrating && voters.some((voter) => voter.nodeId === activeControllerId);
  return usesZooKeeper && !hasMigrated ? activeControllerId : nodeId;
}
