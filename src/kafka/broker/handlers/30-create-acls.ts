import {
  aclOperations,
  patternTypes,
  permissionTypes,
  resourceTypes,
} from '../../protocol/acls.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  type AclCreation,
  createAclsRequest,
  createAclsResponse,
} from '../../protocol/schemas/30-create-acls.ts';
import { route } from '../network/route.ts';
import { closeOnUnknownCodes } from './unknown-acl-codes.ts';

/**
 * CreateAcls (30), v0-3
 *
 * Creates ACLs through the active controller. They apply on this broker when the response is sent. v1 (KIP-290):
 * prefixed patterns.
 */
export const createAclsRoute = route({
  request: createAclsRequest,
  response: createAclsResponse,
  fail: ({ creations }, errorCode) => ({
    results: creations.map(() => ({ errorCode, errorMessage: null })),
  }),
  handle: async (context, request) => {
    const { node } = context;
    const closed = closeOnUnknownCodes(request.creations);
    if (closed !== undefined) return closed;
    if (node.authorizer === undefined) {
      const errorCode = errorCodeOf('SECURITY_DISABLED');
      const errorMessage = 'No Authorizer is configured.';
      return { results: request.creations.map(() => ({ errorCode, errorMessage })) };
    }
    if (request.creations.some(isFilter)) {
      const errorCode = errorCodeOf('UNKNOWN_SERVER_ERROR');
      const errorMessage = 'An ACL must not contain ANY or MATCH.';
      return { results: request.creations.map(() => ({ errorCode, errorMessage })) };
    }
    const response = await node.controller.createAcls(request, context);
    await node.caughtUp();
    return response;
  },
});

/** Whether an ACL has a value that only filters may have. In Kafka, an exception then fails the whole request. */
function isFilter(acl: AclCreation): boolean {
  return (
    acl.resourceType === resourceTypes.ANY ||
    acl.resourcePatternType === patternTypes.ANY ||
    acl.resourcePatternType === patternTypes.MATCH ||
    acl.operation === aclOperations.ANY ||
    acl.permissionType === permissionTypes.ANY
  );
}
