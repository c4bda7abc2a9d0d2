import { ByteReader } from '../../protocol/byte-reader.ts';
import { ByteWriter, joinChunks } from '../../protocol/byte-writer.ts';
import { readMessage, writeMessage } from '../../protocol/codec.ts';
import {
  type ConsumerProtocolAssignment,
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../protocol/schemas/consumer-protocol.ts';
import { groupByTopic, type TopicPartition } from './topic-partition.ts';

const latestVersion = 3;

/** What a member tells the group's leader when it joins. */
export interface MemberSubscription {
  readonly topics: readonly string[];
  /** The partitions that the member had until now. */
  readonly owned: readonly TopicPartition[];
  /** For the assignor; null if it needs none. */
  readonly userData: Uint8Array | null;
}

/** Encodes the subscription that a member sends with JoinGroup: a version, then the message. */
export function encodeSubscription(
  { topics, owned, userData }: MemberSubscription,
  generationId: number,
): Uint8Array {
  const writer = new ByteWriter();
  writer.int16(latestVersion);
  const ownedPartitions = toTopics(owned);
  const message = { topics, userData, ownedPartitions, generationId };
  writeMessage(consumerProtocolSubscription, latestVersion, message, writer);
  return joinChunks(writer.chunks());
}

/** Throws DecodeError. */
export function decodeSubscription(bytes: Uint8Array): MemberSubscription {
  const reader = new ByteReader(bytes);
  const version = Math.min(reader.int16(), latestVersion);
  const message = readMessage(consumerProtocolSubscription, version, reader);
  const { topics, userData, ownedPartitions } = message;
  return { topics, userData, owned: toPartitions(ownedPartitions) };
}

export function encodeAssignment(
  partitions: readonly TopicPartition[],
  userData: Uint8Array | null = null,
): Uint8Array {
  const writer = new ByteWriter();
  writer.int16(latestVersion);
  const message = { assignedPartitions: toTopics(partitions), userData };
  writeMessage(consumerProtocolAssignment, latestVersion, message, writer);
  return joinChunks(writer.chunks());
}

/** Returns the partitions of an assignment. Zero bytes are an empty assignment. Throws DecodeError. */
export function decodeAssignment(bytes: Uint8Array): readonly TopicPartition[] {
  return toPartitions(readAssignment(bytes)?.assignedPartitions ?? []);
}

/** Returns what the assignor added to the assignment. Throws DecodeError. */
export function decodeAssignmentUserData(bytes: Uint8Array): Uint8Array | null {
  return readAssignment(bytes)?.userData ?? null;
}

function readAssignment(bytes: Uint8Array): ConsumerProtocolAssignment | undefined {
  if (bytes.length === 0) return undefined;
  const reader = new ByteReader(bytes);
  const version = Math.min(reader.int16(), latestVersion);
  return readMessage(consumerProtocolAssignment, version, reader);
}

function toPartitions(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): readonly TopicPartition[] {
  return topics.flatMap(({ topic, partitions }) =>
    partitions.map((partition) => ({ topic, partition })),
  );
}

function toTopics(partitions: readonly TopicPartition[]) {
  return groupByTopic(partitions).map(({ topic, partitions: own }) => ({
    topic,
    partitions: own.map(({ partition }) => partition),
  }));
}
