import {
  isDirectoryAssignmentSupported,
  registerBrokerRecordVersion,
} from '../../controller/features/metadata-version.ts';
import { configResourceOf, partitionRecord } from '../../controller/image/image-records.ts';
import {
  configResourceKey,
  configResourceTypes,
  type MetadataImage,
} from '../../controller/image/metadata-image.ts';
import {
  encodeMetadataRecord,
  type MetadataRecordInput,
} from '../../controller/image/metadata-record.ts';

type Records = Iterable<MetadataRecordInput>;
type Change<K, V> = readonly [key: K, before: V | undefined, after: V | undefined];

/**
 * Returns the records that turn one image into another, in the formats of the `metadata.version` `level`. Leaves out
 * what belongs to one log only: features, controllers and the state of the migration.
 */
export function changesBetween(
  from: MetadataImage,
  to: MetadataImage,
  level: number,
): readonly MetadataRecordInput[] {
  return [
    ...brokerChanges(from, to, level),
    ...topicChanges(from, to, level),
    ...configChanges(from, to),
    ...quotaChanges(from, to),
    ...securityChanges(from, to),
    ...ifChanged(from, to, ({ nextProducerId }) => ({
      kind: 'ProducerIdsRecord',
      version: 0,
      message: { brokerId: -1, brokerEpoch: -1, nextProducerId },
    })),
  ];
}

/** Wraps records, so that they take effect together even if they need several batches (KIP-868). */
export function inTransaction(name: string, records: Records): readonly MetadataRecordInput[] {
  return [
    { kind: 'BeginTransactionRecord', version: 0, message: { name } },
    ...records,
    { kind: 'EndTransactionRecord', version: 0, message: {} },
  ];
}

function* brokerChanges(from: MetadataImage, to: MetadataImage, level: number): Records {
  for (const [, before, after] of changed(from.brokers, to.brokers)) {
    if (before && !after) yield { kind: 'UnregisterBrokerRecord', version: 0, message: before };
    yield* ifChanged(before, after, (broker) => ({
      kind: 'RegisterBrokerRecord',
      version: registerBrokerRecordVersion(level),
      message: { ...broker, logDirs: isDirectoryAssignmentSupported(level) ? broker.logDirs : [] },
    }));
  }
}

function* topicChanges(from: MetadataImage, to: MetadataImage, level: number): Records {
  for (const [topicId, before, after] of changed(from.topics.byId, to.topics.byId)) {
    if (!after) yield { kind: 'RemoveTopicRecord', version: 0, message: { topicId } };
    else if (!before)
      yield { kind: 'TopicRecord', version: 0, message: { name: after.name, topicId } };
    for (const [index, partition] of after?.partitions.entries() ?? []) {
      yield* ifChanged(before?.partitions[index], partition, (each) =>
        partitionRecord(topicId, index, each, level),
      );
    }
  }
}

function* configChanges(from: MetadataImage, to: MetadataImage): Records {
  if (from.configs === to.configs) return;
  // RemoveTopicRecord has deleted the configs, also if a new topic has the same name.
  const left = new Map(from.configs);
  for (const [, before, after] of changed(from.topics.byId, to.topics.byId)) {
    if (before && !after) left.delete(configResourceKey(configResourceTypes.TOPIC, before.name));
  }
  for (const [key, before, after] of changed(left, to.configs)) {
    for (const [name, , value = null] of changed(before, after)) {
      yield {
        kind: 'ConfigRecord',
        version: 0,
        message: { ...configResourceOf(key), name, value },
      };
    }
  }
}

function* quotaChanges(from: MetadataImage, to: MetadataImage): Records {
  for (const [, before, after] of changed(from.clientQuotas, to.clientQuotas)) {
    const entity = (after ?? before)?.entity ?? [];
    for (const [key, , value] of changed(before?.quotas, after?.quotas)) {
      const message = { entity, key, value: value ?? 0, remove: value === undefined };
      yield { kind: 'ClientQuotaRecord', version: 0, message };
    }
  }
}

function* securityChanges(from: MetadataImage, to: MetadataImage): Records {
  for (const [id, before, after] of changed(from.acls, to.acls)) {
    if (!after) yield { kind: 'RemoveAccessControlEntryRecord', version: 0, message: { id } };
    else if (!before) yield { kind: 'AccessControlEntryRecord', version: 0, message: after };
  }
  for (const [, before, after] of changed(from.scramCredentials, to.scramCredentials)) {
    if (before && !after)
      yield { kind: 'RemoveUserScramCredentialRecord', version: 0, message: before };
    yield* ifChanged(before, after, (message) => ({
      kind: 'UserScramCredentialRecord',
      version: 0,
      message,
    }));
  }
}

/** Returns the entries that are not identical, the removed ones first. */
function* changed<K, V>(
  before?: ReadonlyMap<K, V>,
  after?: ReadonlyMap<K, V>,
): Iterable<Change<K, V>> {
  if (before === after) return;
  for (const [key, value] of before ?? []) if (!after?.has(key)) yield [key, value, undefined];
  for (const [key, value] of after ?? [])
    if (before?.get(key) !== value) yield [key, before?.get(key), value];
}

/** Returns the record of `after`, unless `before` has an equal one. Images of two logs share no objects. */
function ifChanged<V>(
  before: V | undefined,
  after: V | undefined,
  recordOf: (value: V) => MetadataRecordInput,
): Records {
  if (after === undefined || before === after) return [];
  const contentOf = (value: V) => encodeMetadataRecord(recordOf(value)).join();
  return before !== undefined && contentOf(before) === contentOf(after) ? [] : [recordOf(after)];
}
