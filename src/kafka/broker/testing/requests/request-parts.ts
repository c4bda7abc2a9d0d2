import { crc32c } from '../../../protocol/crc32c.ts';
import { batchLayout, writeInt64 } from '../../../protocol/records/batch-layout.ts';
import type { CompressionType } from '../../../protocol/records/compression.ts';
import { portableCodecs } from '../../../protocol/records/portable-codecs.ts';
import { RecordBatchBuilder } from '../../../protocol/records/record-batch-builder.ts';
import type { Message } from '../../../protocol/testing/sample-requests.ts';

/** Values from earlier responses, for requests that need them. */
export interface Sent {
  /** The version of the current request. */
  readonly version: number;
  /** Ids and epochs from the last response of this version that had them. */
  readonly memberId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Of the last answers that had them, in any version. The broker epoch is that of BrokerRegistration. */
  readonly clusterId: string;
  readonly leaderEpoch: number;
  readonly brokerEpoch: number;
  /** The id of a topic; of no topic where there is none of that name. */
  topicId(name: string): string;
}

/** Creates a request. Returns undefined if this version is skipped. */
export type RequestCase = (sent: Sent) => Message | undefined;

const codecs = portableCodecs();
const utf8 = new TextEncoder();

/** The fields of a batch's header that a test case can set, with their sizes. */
const widths = {
  baseOffset: 64,
  batchLength: 32,
  magic: 8,
  attributes: 16,
  lastOffsetDelta: 32,
  baseTimestamp: 64,
  maxTimestamp: 64,
  producerId: 64,
  producerEpoch: 16,
  baseSequence: 32,
  recordCount: 32,
} as const;

interface BatchOptions {
  readonly times?: readonly number[];
  readonly key?: string | null;
  readonly compression?: CompressionType;
  /** Written into the finished header. The CRC is computed afterwards. */
  readonly header?: Partial<Record<keyof typeof widths, number>>;
  /** Damages the records. The CRC is still correct. */
  readonly hasWrongRecords?: boolean;
  readonly hasWrongCrc?: boolean;
}

/** Returns a record batch with one record, or one for each of `times` (milliseconds since 1970). */
export function batch(options: BatchOptions = {}): Uint8Array {
  const { times = [1_000], key = 'k', compression = 'none', header = {} } = options;
  const builder = new RecordBatchBuilder({ compression, codecs });
  for (const time of times) {
    builder.append(time, key === null ? null : utf8.encode(key), utf8.encode('value'));
  }
  const bytes = builder.close().slice();
  const view = new DataView(bytes.buffer);
  for (const [name, value] of Object.entries(header)) {
    const field = name as keyof typeof widths;
    const position = batchLayout[field];
    if (widths[field] === 64) writeInt64(view, position, value);
    else if (widths[field] === 32) view.setInt32(position, value);
    else if (widths[field] === 16) view.setInt16(position, value);
    else view.setInt8(position, value);
  }
  if (options.hasWrongRecords) bytes.fill(0x7f, batchLayout.records);
  view.setUint32(batchLayout.crc, crc32c(bytes, batchLayout.attributes, bytes.length));
  if (options.hasWrongCrc) view.setUint32(batchLayout.crc, 7);
  return bytes;
}

export function joined(...parts: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...part]));
}

/** A Produce request for one partition. */
export function produce(topic: string, records: Uint8Array | null, more: Message = {}): Message {
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  return { acks: 1, timeoutMs: 1_000, topicData, ...more };
}

/**
 * Returns a Fetch request for one partition that does not wait for data. `more` overrides fields of
 * the partition.
 */
export function fetch(sent: Sent, topic: string, more: Message = {}, all: Message = {}): Message {
  const partition = { partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000_000, ...more };
  const topics = [{ topic, topicId: sent.topicId(topic), partitions: [partition] }];
  return { maxWaitMs: 0, minBytes: 0, sessionEpoch: -1, topics, ...all };
}

export function listOffsets(timestamp: number, more: Message = {}, all: Message = {}): Message {
  const partition = { partitionIndex: 0, timestamp, ...more };
  return { replicaId: -1, topics: [{ name: 'orders', partitions: [partition] }], ...all };
}

/**
 * Returns a request for one new topic. Its name contains the version, so that each version creates
 * its own topic.
 */
export function createTopic(sent: Sent, more: Message, all: Message = {}): Message {
  const topic = { name: `made-${sent.version}`, numPartitions: 1, replicationFactor: 1, ...more };
  return { timeoutMs: 10_000, topics: [topic], ...all };
}

/**
 * Returns a change of the configuration of one resource. Type 2 is a topic, 4 a broker, 8 a broker
 * logger.
 */
export function configs(
  resource: readonly [type: number, name: string],
  entries: readonly Message[],
  more: Message = {},
): Message {
  const [resourceType, resourceName] = resource;
  return { resources: [{ resourceType, resourceName, configs: entries }], ...more };
}

export function describeConfigs(
  resource: readonly [type: number, name: string],
  configurationKeys: readonly string[] | null,
  more: Message = {},
): Message {
  const [resourceType, resourceName] = resource;
  return { resources: [{ resourceType, resourceName, configurationKeys }], ...more };
}

export function offsetCommit(groupId: string, more: Message = {}, all: Message = {}): Message {
  const partition = { partitionIndex: 0, committedOffset: 3, committedMetadata: 'note', ...more };
  const topics = [{ name: 'orders', partitions: [partition] }];
  return { groupId, generationIdOrMemberEpoch: -1, topics, ...all };
}

/** Returns a request for one group that fits both the old and the new format. */
export function offsetFetch(groupId: string, topics: readonly Message[] | null): Message {
  return { groupId, topics, groups: [{ groupId, topics }] };
}

export function joinGroup(sent: Sent, more: Message = {}): Message {
  return {
    groupId: `group-${sent.version}`,
    sessionTimeoutMs: 300_000,
    rebalanceTimeoutMs: 10_000,
    memberId: '',
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: new Uint8Array(4) }],
    ...more,
  };
}

/** Returns a member of the group that JoinGroup of the same version has created. */
export function member(sent: Sent, more: Message = {}): Message {
  return { groupId: `group-${sent.version}`, generationId: 1, memberId: sent.memberId, ...more };
}

/**
 * Returns the producer that InitProducerId of the same version has created, with its transaction.
 */
export function producer(sent: Sent, more: Message = {}): Message {
  const { producerId, producerEpoch, version } = sent;
  return { transactionalId: `tx-${version}`, producerId, producerEpoch, ...more };
}

/** Returns an AddPartitionsToTxn request that fits both the old and the new format. */
export function addPartitions(sent: Sent, topics: readonly Message[], more: Message = {}): Message {
  const { transactionalId, producerId, producerEpoch } = producer(sent, more);
  return {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producerId,
    v3AndBelowProducerEpoch: producerEpoch,
    v3AndBelowTopics: topics,
    transactions: [{ transactionalId, producerId, producerEpoch, topics, ...more }],
  };
}
