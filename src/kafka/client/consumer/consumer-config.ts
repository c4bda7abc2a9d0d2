import {
  type ClientProperties,
  type CommonConfig,
  ConfigReader,
  readCommonConfig,
} from '../connection/client-config.ts';
import { ConfigError } from '../connection/client-errors.ts';
import { type Assignor, assignorsByName } from './assignors.ts';

export interface ConsumerConfig extends CommonConfig {
  readonly groupId: string | undefined;
  readonly groupInstanceId: string | null;
  /** `group.protocol`: `consumer` is that of KIP-848, where the broker assigns the partitions. */
  readonly groupProtocol: 'classic' | 'consumer';
  /** `group.remote.assignor`; null leaves the choice to the broker. */
  readonly remoteAssignor: string | null;
  readonly autoOffsetReset: 'latest' | 'earliest' | 'none';
  readonly commitsAutomatically: boolean;
  readonly autoCommitIntervalMs: number;
  readonly fetchMinBytes: number;
  readonly fetchMaxBytes: number;
  readonly fetchMaxWaitMs: number;
  readonly maxPartitionFetchBytes: number;
  readonly maxPollRecords: number;
  /** Not a setting of Kafka. If true, a poll starts with the partition that is furthest behind in time. */
  readonly pollsOldestFirst: boolean;
  readonly maxPollIntervalMs: number;
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly checksCrcs: boolean;
  readonly excludesInternalTopics: boolean;
  readonly allowsAutoTopicCreation: boolean;
  readonly apiTimeoutMs: number;
  readonly assignors: readonly Assignor[];
  readonly rackId: string;
}

/** Reads `group.id`, `auto.offset.reset` and the like, with Kafka 3.8's defaults. Throws ConfigError. */
export function readConsumerConfig(properties: ClientProperties): ConsumerConfig {
  const reader = new ConfigReader(properties);
  const groupId = reader.string('group.id', '') || undefined;
  const instanceId = reader.string('group.instance.id', '') || null;
  const defaultId = groupId === undefined ? 'consumer-null-1' : `consumer-${groupId}-1`;
  return {
    ...readCommonConfig(properties, { clientId: defaultId }),
    groupId,
    groupInstanceId: instanceId,
    groupProtocol: reader.oneOfAnyCase('group.protocol', ['classic', 'consumer'], 'classic'),
    remoteAssignor: reader.string('group.remote.assignor', '') || null,
    autoOffsetReset: reader.oneOf('auto.offset.reset', ['latest', 'earliest', 'none'], 'latest'),
    commitsAutomatically: reader.boolean('enable.auto.commit', groupId !== undefined),
    autoCommitIntervalMs: reader.integer('auto.commit.interval.ms', 5000, 0),
    fetchMinBytes: reader.integer('fetch.min.bytes', 1, 0),
    fetchMaxBytes: reader.integer('fetch.max.bytes', 52_428_800, 0),
    fetchMaxWaitMs: reader.integer('fetch.max.wait.ms', 500, 0),
    maxPartitionFetchBytes: reader.integer('max.partition.fetch.bytes', 1_048_576, 0),
    maxPollRecords: reader.integer('max.poll.records', 500, 1),
    pollsOldestFirst: false,
    maxPollIntervalMs: reader.integer('max.poll.interval.ms', 300_000, 1),
    sessionTimeoutMs: reader.integer('session.timeout.ms', 45_000),
    heartbeatIntervalMs: reader.integer('heartbeat.interval.ms', 3000),
    isolation: reader.oneOf(
      'isolation.level',
      ['read_committed', 'read_uncommitted'],
      'read_uncommitted',
    ),
    checksCrcs: reader.boolean('check.crcs', true),
    excludesInternalTopics: reader.boolean('exclude.internal.topics', true),
    allowsAutoTopicCreation: reader.boolean('allow.auto.create.topics', true),
    apiTimeoutMs: reader.integer('default.api.timeout.ms', 60_000, 0),
    assignors: readAssignors(reader),
    rackId: reader.string('client.rack', ''),
  };
}

const javaPackage = 'org.apache.kafka.clients.consumer.';

// Simplified: Kafka's default is range, then cooperative-sticky. Ours is range only.
function readAssignors(reader: ConfigReader): readonly Assignor[] {
  const text = reader.string('partition.assignment.strategy', `${javaPackage}RangeAssignor`);
  const names = text.split(',').map((name) => name.trim().replace(javaPackage, ''));
  return names.map((name) => {
    const assignor = assignorsByName.get(name);
    if (assignor !== undefined) return assignor;
    const classes = [...assignorsByName.keys()].filter((each) => each.endsWith('Assignor'));
    throw new ConfigError(
      `Unknown partition.assignment.strategy ${name}. This client has ${classes.join(', ')}.`,
    );
  });
}
