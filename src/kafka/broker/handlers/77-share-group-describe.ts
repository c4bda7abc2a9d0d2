import type { ShareGroupStore } from '../../coordinator/share/share-group-store.ts';
import { errorFieldsOf } from '../../coordinator/share/share-state.ts';
import type { MessageInput } from '../../protocol/schema.ts';
import {
  shareGroupDescribeRequest,
  shareGroupDescribeResponse,
} from '../../protocol/schemas/77-share-group-describe.ts';
import { authorizedOperations } from '../metadata/authorized-operations.ts';
import { route } from '../network/route.ts';
import type { ShareContext } from '../share/share-services.ts';

/**
 * ShareGroupDescribe (77), v1
 *
 * Returns the state, epoch and members of share groups.
 */
export const shareGroupDescribeRoute = route({
  request: shareGroupDescribeRequest,
  response: shareGroupDescribeResponse,
  handle: ({ node }: ShareContext, { groupIds, includeAuthorizedOperations }) => ({
    groups: [...new Set(groupIds)].map((groupId) => {
      const rights = authorizedOperations[includeAuthorizedOperations ? 'group' : 'unknown'];
      try {
        return { ...describe(node.share.store, groupId), authorizedOperations: rights };
      } catch (error) {
        return { groupId, ...errorFieldsOf(error) };
      }
    }),
  }),
  fail: ({ groupIds }, errorCode) => ({
    groups: groupIds.map((groupId) => ({ groupId, errorCode })),
  }),
});

type DescribedGroup = NonNullable<
  MessageInput<typeof shareGroupDescribeResponse>['groups']
>[number];

function describe(store: ShareGroupStore, groupId: string): DescribedGroup {
  const { state, epoch, members, assignments } = store.get(groupId);
  return {
    groupId,
    groupState: state,
    groupEpoch: epoch,
    assignmentEpoch: epoch,
    assignorName: 'simple',
    members: Array.from(members, ([memberId, member]) => {
      const { memberEpoch = 0, assignedPartitions = [] } = assignments.get(memberId) ?? {};
      const topicPartitions = assignedPartitions
        .map((topic) => ({ ...topic, topicName: store.topics.nameOf(topic.topicId) }))
        .filter(({ topicName }) => topicName !== undefined);
      return { ...member, memberId, memberEpoch, assignment: { topicPartitions } };
    }),
  };
}
