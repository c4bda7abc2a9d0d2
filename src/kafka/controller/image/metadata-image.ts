import type { AccessControlEntryRecord } from '../../protocol/schemas/records/access-control-entry-record.ts';
import type { ClientQuotaRecord } from '../../protocol/schemas/records/client-quota-record.ts';
import type { DelegationTokenRecord } from '../../protocol/schemas/records/delegation-token-record.ts';
import type { RegisterBrokerRecord } from '../../protocol/schemas/records/register-broker-record.ts';
import type { RegisterControllerRecord } from '../../protocol/schemas/records/register-controller-record.ts';
import type { UserScramCredentialRecord } from '../../protocol/schemas/records/user-scram-credential-record.ts';
import { directoryIds } from '../features/metadata-version.ts';
import type { MetadataRecord } from './metadata-record.ts';

/** A uuid in Kafka's text form with 22 characters. */
export type Uuid = string;

/** `leader` of a partition without a leader. */
export const NO_LEADER = -1;

/**
 * The state that results from the metadata log up to one offset. Images are immutable. You can keep one across an
 * await, and compare two by reference. A new image shares all unchanged parts with the previous one.
 */
export interface MetadataImage {
  readonly provenance: Provenance;
  /** Finalized feature levels, including `metadata.version`. */
  readonly features: ReadonlyMap<string, number>;
  readonly zkMigrationState: number;
  /** Registered brokers by node id. */
  readonly brokers: ReadonlyMap<number, BrokerRegistration>;
  readonly controllers: ReadonlyMap<number, RegisterControllerRecord>;
  readonly topics: TopicsImage;
  readonly configs: ConfigsImage;
  /** Client quotas by `quotaEntityKey`. */
  readonly clientQuotas: ReadonlyMap<string, ClientQuotaImage>;
  /** The first producer id that is not assigned to a broker yet. */
  readonly nextProducerId: number;
  readonly acls: ReadonlyMap<Uuid, AccessControlEntryRecord>;
  readonly scramCredentials: ReadonlyMap<string, UserScramCredentialRecord>;
  readonly delegationTokens: ReadonlyMap<string, DelegationTokenRecord>;
  /** Records of an open metadata transaction (KIP-868). They do not count until it ends. */
  readonly openTransaction: readonly MetadataRecord[] | null;
}

/** Position of an image in the log. */
export interface Provenance {
  /** Offset of the last record in the image; -1 for the empty image. */
  readonly offset: number;
  readonly epoch: number;
  /** When this record was appended, in milliseconds since the epoch. */
  readonly timestampMs: number;
}

export interface TopicsImage {
  readonly byName: ReadonlyMap<string, TopicImage>;
  readonly byId: ReadonlyMap<Uuid, TopicImage>;
}

export interface TopicImage {
  readonly name: string;
  readonly topicId: Uuid;
  /** Partitions by index, without gaps. */
  readonly partitions: readonly PartitionRegistration[];
}

export interface PartitionRegistration {
  readonly replicas: readonly number[];
  /** Directory id of each replica, in the order of `replicas` (KIP-858). */
  readonly directories: readonly Uuid[];
  readonly isr: readonly number[];
  readonly removingReplicas: readonly number[];
  readonly addingReplicas: readonly number[];
  /** Eligible leader replicas (KIP-966). Kafka 3.8 does not write them. */
  readonly eligibleLeaderReplicas: readonly number[];
  readonly lastKnownElr: readonly number[];
  /** A broker id, or NO_LEADER. */
  readonly leader: number;
  /** 0: recovered. 1: recovering after an unclean election. */
  readonly leaderRecoveryState: number;
  /** Increases with each new leader. */
  readonly leaderEpoch: number;
  /** Increases with each change of the partition. */
  readonly partitionEpoch: number;
}

/** A registered broker. Fenced brokers lead no partitions and are hidden from clients. */
export type BrokerRegistration = RegisterBrokerRecord;

/** Kafka's `ConfigResource.Type`. */
export const configResourceTypes = {
  TOPIC: 2,
  BROKER: 4,
  BROKER_LOGGER: 8,
  CLIENT_METRICS: 16,
  GROUP: 32,
} as const;

/** Overrides by `configResourceKey`. Resources without overrides are absent. */
type ConfigsImage = ReadonlyMap<string, ReadonlyMap<string, string>>;

interface ClientQuotaImage {
  readonly entity: ClientQuotaRecord['entity'];
  readonly quotas: ReadonlyMap<string, number>;
}

export const emptyImage: MetadataImage = {
  provenance: { offset: -1, epoch: -1, timestampMs: -1 },
  features: new Map(),
  zkMigrationState: 0,
  brokers: new Map(),
  controllers: new Map(),
  topics: { byName: new Map(), byId: new Map() },
  configs: new Map(),
  clientQuotas: new Map(),
  nextProducerId: 0,
  acls: new Map(),
  scramCredentials: new Map(),
  delegationTokens: new Map(),
  openTransaction: null,
};

export function topicByName(image: MetadataImage, name: string): TopicImage | undefined {
  return image.topics.byName.get(name);
}

export function topicById(image: MetadataImage, topicId: Uuid): TopicImage | undefined {
  return image.topics.byId.get(topicId);
}

export function partitionOf(
  image: MetadataImage,
  topicId: Uuid,
  partitionIndex: number,
): PartitionRegistration | undefined {
  return image.topics.byId.get(topicId)?.partitions[partitionIndex];
}

/** Returns the overrides of a topic, as `kafka-configs.sh --describe` lists them. */
export function topicConfigOverrides(
  image: MetadataImage,
  topic: string,
): ReadonlyMap<string, string> {
  return configOverrides(image, configResourceTypes.TOPIC, topic);
}

/** Returns the dynamic configs of one broker, or the cluster-wide defaults for ''. */
export function brokerConfigOverrides(
  image: MetadataImage,
  broker: number | '',
): ReadonlyMap<string, string> {
  return configOverrides(image, configResourceTypes.BROKER, String(broker));
}

export function configOverrides(
  image: MetadataImage,
  resourceType: number,
  resourceName: string,
): ReadonlyMap<string, string> {
  return image.configs.get(configResourceKey(resourceType, resourceName)) ?? noOverrides;
}

const noOverrides: ReadonlyMap<string, string> = new Map();

export function configResourceKey(resourceType: number, resourceName: string): string {
  return `${resourceType}:${resourceName}`;
}

/** Returns the names of the client metrics subscriptions (KIP-714). */
export function clientMetricsNames(image: MetadataImage): readonly string[] {
  const prefix = configResourceKey(configResourceTypes.CLIENT_METRICS, '');
  return [...image.configs.keys()]
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length));
}

/** Returns whether a broker is registered, not fenced and not shutting down. */
export function isActiveBroker(image: MetadataImage, brokerId: number): boolean {
  const broker = image.brokers.get(brokerId);
  return broker !== undefined && !broker.fenced && !broker.inControlledShutdown;
}

/**
 * Returns whether a broker can use this directory (`DirectoryId.isOnline`). Directories that are not assigned yet
 * count as online.
 */
export function isDirectoryOnline(
  broker: BrokerRegistration | undefined,
  directory: Uuid,
): boolean {
  if (broker === undefined) return false;
  if (directory === directoryIds.migrating || directory === directoryIds.unassigned) return true;
  if (directory === directoryIds.lost) return false;
  return broker.logDirs.length === 0 || broker.logDirs.includes(directory);
}

/** Returns the finalized `metadata.version`; 0 before bootstrap. */
export function metadataVersionOf(image: MetadataImage): number {
  return image.features.get('metadata.version') ?? 0;
}
