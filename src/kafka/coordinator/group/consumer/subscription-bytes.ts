import { decodeMessage, encodeMessage } from '../../../protocol/codec.ts';
import { DecodeError } from '../../../protocol/errors.ts';
import {
  type ConsumerProtocolSubscription,
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../protocol/schemas/consumer-protocol.ts';
import type { MemberProtocol } from '../group-member.ts';
import { versionOf, withVersion } from '../record-version.ts';
import type { ConsumerMember } from './consumer-member.ts';
import { GroupError } from './group-error.ts';
import type { GroupTopics } from './group-topics.ts';
import { type PartitionSets, type TopicIdPartitions, toLists } from './partition-sets.ts';

const newestVersion = 3;

/** Decodes what a classic consumer subscribes to. Throws INCONSISTENT_GROUP_PROTOCOL for other bytes. */
export function subscriptionOf(protocol: MemberProtocol | undefined): ConsumerProtocolSubscription {
  try {
    const { metadata } = protocol ?? { metadata: new Uint8Array(0) };
    const version = Math.min(versionOf(metadata), newestVersion);
    return decodeMessage(consumerProtocolSubscription, version, metadata.subarray(2));
  } catch (error) {
    throw malformed('embedded consumer protocol', error);
  }
}

/** The partitions that a classic consumer says it still has. */
export function ownedPartitions(
  protocol: MemberProtocol | undefined,
  topics: GroupTopics,
): readonly TopicIdPartitions[] {
  return withTopicIds(subscriptionOf(protocol).ownedPartitions, topics);
}

/** Encodes a member's partitions for SyncGroup, in the version that the member's protocol has. */
export function assignmentBytes(
  { assignedPartitions, classicMemberMetadata }: ConsumerMember,
  topics: GroupTopics,
): Uint8Array {
  const metadata = classicMemberMetadata?.supportedProtocols[0]?.metadata;
  const version = Math.min(metadata === undefined ? 0 : versionOf(metadata), newestVersion);
  const message = { assignedPartitions: withNames(assignedPartitions, topics) };
  return withVersion(version, encodeMessage(consumerProtocolAssignment, version, message));
}

/** Decodes the assignment of a classic member. Throws INCONSISTENT_GROUP_PROTOCOL for other bytes. */
export function assignmentOf(bytes: Uint8Array, topics: GroupTopics): readonly TopicIdPartitions[] {
  if (bytes.length === 0) return [];
  try {
    const version = Math.min(versionOf(bytes), newestVersion);
    const decoded = decodeMessage(consumerProtocolAssignment, version, bytes.subarray(2));
    return withTopicIds(decoded.assignedPartitions, topics);
  } catch (error) {
    throw malformed('assignment', error);
  }
}

function withNames(sets: PartitionSets, topics: GroupTopics) {
  return toLists(sets).flatMap(({ topicId, partitions }) => {
    const topic = topics.nameOf(topicId);
    return topic === undefined ? [] : [{ topic, partitions }];
  });
}

function withTopicIds(
  listed: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  topics: GroupTopics,
): readonly TopicIdPartitions[] {
  return listed.flatMap(({ topic, partitions }) => {
    const topicId = topics.byName(topic)?.topicId;
    return topicId === undefined ? [] : [{ topicId, partitions }];
  });
}

function malformed(what: string, error: unknown): unknown {
  if (!(error instanceof DecodeError)) return error;
  const message = `The ${what} is malformed: ${error.message}`;
  return new GroupError('INCONSISTENT_GROUP_PROTOCOL', message);
}
