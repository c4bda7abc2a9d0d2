import type { GroupTopics } from '../../coordinator/group/consumer/group-topics.ts';
import { rangeAssignor } from '../../coordinator/group/consumer/range-assignor.ts';
import type { ServerAssignor } from '../../coordinator/group/consumer/server-assignor.ts';
import { uniformAssignor } from '../../coordinator/group/consumer/uniform-assignor.ts';
import type { GroupConfig, MigrationPolicy } from '../../coordinator/group/group-config.ts';
import { ConfigException } from './config-exception.ts';
import type { KafkaConfig } from './kafka-config.ts';

/** Returns the group coordinator's settings. */
export function groupConfigOf(config: KafkaConfig, topics: GroupTopics): GroupConfig {
  return {
    groupMinSessionTimeoutMs: config.number('group.min.session.timeout.ms'),
    groupMaxSessionTimeoutMs: config.number('group.max.session.timeout.ms'),
    groupInitialRebalanceDelayMs: config.number('group.initial.rebalance.delay.ms'),
    groupMaxSize: config.number('group.max.size'),
    offsetMetadataMaxBytes: config.number('offset.metadata.max.bytes'),
    offsetsRetentionMs: config.number('offsets.retention.minutes') * 60_000,
    offsetsRetentionCheckIntervalMs: config.number('offsets.retention.check.interval.ms'),
    consumer: {
      sessionTimeoutMs: config.number('group.consumer.session.timeout.ms'),
      heartbeatIntervalMs: config.number('group.consumer.heartbeat.interval.ms'),
      maxSize: config.number('group.consumer.max.size'),
      assignors: config.list('group.consumer.assignors').map(assignorOf),
      migrationPolicy: config
        .string('group.consumer.migration.policy')
        .toLowerCase() as MigrationPolicy,
    },
    topics,
  };
}

const assignorPackage = 'org.apache.kafka.coordinator.group.assignor.';
const assignors: ReadonlyMap<string, ServerAssignor> = new Map([
  [`${assignorPackage}UniformAssignor`, uniformAssignor],
  [`${assignorPackage}RangeAssignor`, rangeAssignor],
  // Kafka 4 has these short names.
  ['uniform', uniformAssignor],
  ['range', rangeAssignor],
]);

/** Throws ConfigException for Java classes other than Kafka's own. */
function assignorOf(name: string): ServerAssignor {
  const assignor = assignors.get(name);
  if (assignor !== undefined) return assignor;
  throw new ConfigException(
    `Invalid value ${name} for configuration group.consumer.assignors: Class ${name} could not be found.`,
  );
}
