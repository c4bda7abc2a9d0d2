import {
  consumerGroupDescribeRequest,
  consumerGroupDescribeResponse,
} from '../../protocol/schemas/69-consumer-group-describe.ts';
import { authorizedOperations } from '../metadata/authorized-operations.ts';
import type { RequestContext } from '../network/request-context.ts';
import { route } from '../network/route.ts';

/**
 * ConsumerGroupDescribe (69), v0-1
 *
 * Returns the state, epochs and members of consumer groups (KIP-848). DescribeGroups does this for classic groups.
 *
 * - v1 (KIP-1099): whether a member uses the classic protocol.
 */
export const consumerGroupDescribeRoute = route({
  request: consumerGroupDescribeRequest,
  response: consumerGroupDescribeResponse,
  handle: ({ node }: RequestContext, { groupIds, includeAuthorizedOperations }) => ({
    groups: node.groups.queries.describeConsumerGroups(groupIds).map((group) => ({
      ...group,
      authorizedOperations:
        includeAuthorizedOperations && !group.errorCode
          ? authorizedOperations.group
          : authorizedOperations.unknown,
    })),
  }),
  fail: ({ groupIds }, errorCode) => ({
    groups: groupIds.map((groupId) => ({ groupId, errorCode })),
  }),
});
