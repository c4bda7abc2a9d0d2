import type { ApiCall } from '../../kafka/client/connection/api-calls.ts';
import {
  consumerGroupDescribeRequest,
  consumerGroupDescribeResponse,
} from '../../kafka/protocol/schemas/69-consumer-group-describe.ts';
import type { WatchedNode } from '../cluster/watched-node.ts';
import type { GroupMemberSample } from './group-lag.ts';

const consumerGroupDescribeCall = {
  name: 'ConsumerGroupDescribe',
  request: consumerGroupDescribeRequest,
  response: consumerGroupDescribeResponse,
  minVersion: 0,
  maxVersion: 1,
} as const satisfies ApiCall<
  typeof consumerGroupDescribeRequest,
  typeof consumerGroupDescribeResponse
>;

/**
 * Reads the members of groups with the new protocol (KIP-848), by group id. Groups that cannot be
 * described are left out.
 */
export async function readModernMembers(
  node: WatchedNode,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, readonly GroupMemberSample[]>> {
  if (groupIds.length === 0) return new Map();
  const answer = await node.ask(consumerGroupDescribeCall, { groupIds });
  const described = (answer?.groups ?? []).filter(({ errorCode }) => errorCode === 0);
  return new Map(
    described.map(({ groupId, members }) => [
      groupId,
      members.map(({ memberId, clientId, clientHost: host, assignment }) => ({
        memberId,
        clientId,
        host,
        assignment: assignment.topicPartitions.flatMap(({ topicName: topic, partitions }) =>
          partitions.map((partition) => ({ topic, partition })),
        ),
      })),
    ]),
  );
}
