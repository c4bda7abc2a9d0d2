import { nearestName } from '../../base/nearest-name.ts';
import type { AdvertisedAddress } from './advertised-listener.ts';
import type { RegistryOptions } from './embedded-registry.ts';
import type { GuestListener } from './guest-listener.ts';

export interface KafkaOptions {
  /** The number of brokers, 1 by default. Each is also a controller. */
  readonly brokers?: number;
  /**
   * The replicas of `topics`, and the default for topics that clients create, such as changelogs. Without it, `topics`
   * are on every broker and the default is 1.
   */
  readonly replicationFactor?: number;
  /**
   * An absolute path for the logs, which are kept. By default, the logs are in memory and are lost when the process
   * ends.
   */
  readonly folder?: string;
  /** The port of the first broker. The others follow it. By default or with 0, each broker takes a free port. */
  readonly port?: number;
  /** Where the brokers listen, and what they advertise. The default is `localhost`. */
  readonly host?: string;
  /** The address that brokers advertise if it differs from `host` and `port`, as for clients in containers. */
  readonly advertised?: AdvertisedAddress;
  readonly topics?: readonly EmbeddedTopic[];
  /** Overrides settings in the `server.properties` of every broker. */
  readonly properties?: Readonly<Record<string, string>>;
  /**
   * The settings of a client, such as `sasl.jaas.config`. `startKafka` needs them to create topics if `properties`
   * protect the listener with a login or TLS.
   */
  readonly clientProperties?: Readonly<Record<string, string>>;
  /** Adds a listener to each broker for clients that reach the brokers through a tunnel. */
  readonly guests?: GuestListener;
  /** Turns share groups (KIP-932) on. They then stay on in a `folder`. */
  readonly shareGroups?: boolean;
  /** Also starts a schema registry with Confluent's REST API. */
  readonly schemaRegistry?: boolean | RegistryOptions;
}

/** Like KafkaOptions, but a topic may also be a name or have kafkajs's form. */
export interface LooseKafkaOptions extends Omit<KafkaOptions, 'topics'> {
  readonly topics?: readonly (EmbeddedTopic | KafkaJsTopic | string)[];
}

export interface EmbeddedTopic {
  readonly name: string;
  /** Defaults to 1. */
  readonly partitions?: number;
  /** The name that kafkajs has for `partitions`. */
  readonly numPartitions?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/** A topic as kafkajs's `createTopics` takes it. */
export interface KafkaJsTopic {
  readonly topic: string;
  readonly numPartitions?: number;
  readonly configEntries?: readonly { readonly name: string; readonly value: string }[];
}

const optionNames = Object.keys({
  brokers: true,
  replicationFactor: true,
  folder: true,
  port: true,
  host: true,
  advertised: true,
  topics: true,
  properties: true,
  clientProperties: true,
  guests: true,
  shareGroups: true,
  schemaRegistry: true,
} satisfies Record<keyof KafkaOptions, true>);

const topicKeys = ['name', 'partitions', 'configs', 'topic', 'numPartitions', 'configEntries'];

/** Warns of unknown options and brings the topics into one form. Throws TypeError. */
export function readOptions(given: LooseKafkaOptions): KafkaOptions {
  warnOfUnknown('option', given, optionNames);
  if (given.clientProperties === undefined && isProtected(given.properties)) {
    throw new TypeError(
      'The listener needs a login or TLS. Pass clientProperties, such as security.protocol and sasl.jaas.config.',
    );
  }
  if (given.advertised !== undefined && !given.advertised?.host)
    throw new TypeError("advertised needs a host, as in { host: 'kafka', port: 9092 }.");
  const { brokers = 1, replicationFactor: replicas } = given;
  if (
    replicas !== undefined &&
    !(Number.isInteger(replicas) && replicas > 0 && replicas <= brokers)
  )
    throw new TypeError(`replicationFactor must be an integer from 1 to brokers (${brokers}).`);
  const properties = asText(given.properties);
  checkProperties(properties);
  const topics = typeof given.topics === 'string' ? [given.topics] : (given.topics ?? []);
  return {
    ...given,
    topics: Array.from(topics, toTopic),
    properties,
    clientProperties: asText(given.clientProperties),
  };
}

/** Throws TypeError. */
function checkProperties(properties: Readonly<Record<string, string>>): void {
  if (/\bshare\b/i.test(properties['group.coordinator.rebalance.protocols'] ?? '')) {
    throw new TypeError(
      'Remove share from group.coordinator.rebalance.protocols. The option shareGroups, or --share-groups, turns share groups on.',
    );
  }
}

/** Converts numbers and booleans, which callers in JavaScript pass for settings. */
function asText(settings: KafkaOptions['properties']): Readonly<Record<string, string>> {
  const entries = Object.entries(settings ?? {}).map(([name, value]) => [
    name,
    ['number', 'bigint', 'boolean'].includes(typeof value) ? `${value}` : value,
  ]);
  return Object.fromEntries(entries);
}

function warnOfUnknown(kind: string, given: object, known: readonly string[]): void {
  for (const name of Object.keys(given).filter((each) => !known.includes(each))) {
    const nearest = nearestName(name, known);
    const advice = nearest ? `Did you mean '${nearest}'?` : `Valid: ${known.join(', ')}.`;
    process.emitWarning(`startKafka ignores the unknown ${kind} '${name}'. ${advice}`);
  }
}

function toTopic(given: EmbeddedTopic | KafkaJsTopic | string, index: number): EmbeddedTopic {
  const topic: Partial<EmbeddedTopic & KafkaJsTopic> =
    typeof given === 'string' ? { name: given } : { ...given };
  warnOfUnknown('topic option', topic, topicKeys);
  const name = topic.name ?? topic.topic;
  if (name === undefined)
    throw new TypeError(`topics[${index}] needs a name, as in 'orders' or { name: 'orders' }.`);
  const entries = topic.configEntries?.map((entry) => [entry.name, entry.value]) ?? [];
  const configs = asText({ ...Object.fromEntries(entries), ...topic.configs });
  return { name, partitions: topic.partitions ?? topic.numPartitions ?? 1, configs };
}

/** Returns whether the listener for clients, `PLAINTEXT`, uses another protocol than its name says. */
function isProtected(properties: KafkaOptions['properties'] = {}): boolean {
  return /(^|,)\s*PLAINTEXT:\s*S/i.test(properties['listener.security.protocol.map'] ?? '');
}
