import { describeAcls } from '../../controller/security/acls.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import {
  describeAclsRequest,
  describeAclsResponse,
} from '../../protocol/schemas/29-describe-acls.ts';
import { route } from '../network/route.ts';
import { closeOnUnknownCodes } from './unknown-acl-codes.ts';

/**
 * DescribeAcls (29), v0-3
 *
 * Lists the ACLs that match a filter. Without an authorizer, the response is SECURITY_DISABLED.
 */
export const describeAclsRoute = route({
  request: describeAclsRequest,
  response: describeAclsResponse,
  handle: ({ node }, request) => {
    const closed = closeOnUnknownCodes([request]);
    if (closed !== undefined) return closed;
    if (node.authorizer !== undefined) return describeAcls(node.controller.image, request);
    const errorMessage = 'No Authorizer is configured on the broker';
    return { errorCode: errorCodeOf('SECURITY_DISABLED'), errorMessage };
  },
});
